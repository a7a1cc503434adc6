// The map's choice as form controls, one row at a time, for screen readers.
import { t } from '@lingui/core/macro';
import { useState } from 'react';
import { Select } from '@/components/Select';
import { useMore } from '@/components/useMore';
import { formatCount } from '@/lib/format';
import css from '../shows.module.css';
import type { Row } from './hall';
import { nameWithKind } from './kinds';
import type { SeatChoice } from './SeatMap';

export function SeatList(choice: SeatChoice) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details className={css.details} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{t`Choose from a list of seats`}</summary>
      {isOpen && <RowPicker {...choice} />}
    </details>
  );
}

function RowPicker({ hall, legend, stateOf, onToggle }: SeatChoice) {
  const [at, setAt] = useState({ section: 0, row: 0 });
  const rows = hall.sections[at.section]?.rows ?? [];
  const { shown, more } = useMore(rows[at.row]?.seats ?? []);
  const freeIn = (some: Row[]) => some.reduce((sum, row) => sum + row.seats.filter((seat) => stateOf(seat) !== 'taken' && stateOf(seat) !== 'held' && seat.kind !== 'unsold').length, 0);
  const withFree = (name: string, some: Row[]) => t`${name} (${{ free: formatCount(freeIn(some)) }} available)`;
  return (
    <div className={css.stack}>
      <div className={css.fields}>
        {hall.sections.length > 1 && (
          <Select label={t`Section`} value={at.section} options={hall.sections.map((each, i) => [i, withFree(each.name, each.rows)])} onChange={(section) => setAt({ section: Number(section), row: 0 })} />
        )}
        {rows.some(({ label }) => label) && <Select label={t`Row`} value={at.row} options={rows.map((each, i) => [i, withFree(each.label, [each])])} onChange={(row) => setAt({ ...at, row: Number(row) })} />}
      </div>
      <ul aria-label={t`Seats`}>
        {shown.map((seat) => (
          <li key={seat.index}>
            <label className={css.check}>
              <input type="checkbox" checked={stateOf(seat) === 'chosen'} aria-disabled={stateOf(seat) === 'taken'} onChange={() => onToggle?.(seat)} />
              {nameWithKind(seat)}: {stateOf(seat) === 'resale' ? t`Resale` : legend[seat.category] === '' ? t`not for sale` : stateOf(seat) === 'taken' ? t`taken` : stateOf(seat) === 'held' ? t`house seat` : legend[seat.category]}
            </label>
          </li>
        ))}
      </ul>
      {more}
    </div>
  );
}
