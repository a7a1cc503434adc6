// The map's choice as form controls, one row at a time, for screen readers.
import { useState } from 'react';
import { useMore } from '@/components/useMore';
import { Select } from '../Select';
import css from '../shows.module.css';
import { showTexts } from '../texts';
import { nameOf, type Row } from './hall';
import type { SeatChoice } from './SeatMap';

const words = showTexts.map;

export function SeatList(choice: SeatChoice) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details className={css.details} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{words.list}</summary>
      {isOpen && <RowPicker {...choice} />}
    </details>
  );
}

function RowPicker({ hall, legend, stateOf, onToggle }: SeatChoice) {
  const [at, setAt] = useState({ section: 0, row: 0 });
  const rows = hall.sections[at.section]?.rows ?? [];
  const { shown, more } = useMore(rows[at.row]?.seats ?? []);
  const freeIn = (some: Row[]) => some.reduce((sum, row) => sum + row.seats.filter((seat) => stateOf(seat) !== 'taken').length, 0);
  return (
    <div className={css.stack}>
      <div className={css.fields}>
        {hall.sections.length > 1 && (
          <Select label={words.section} value={at.section} options={hall.sections.map((each, i) => [i, words.withFree(each.name, freeIn(each.rows))])} onChange={(section) => setAt({ section: Number(section), row: 0 })} />
        )}
        <Select label={words.row} value={at.row} options={rows.map((each, i) => [i, words.withFree(each.label, freeIn([each]))])} onChange={(row) => setAt({ ...at, row: Number(row) })} />
      </div>
      <ul aria-label={words.seats}>
        {shown.map((seat) => (
          <li key={seat.index}>
            <label className={css.check}>
              <input type="checkbox" checked={stateOf(seat) === 'chosen'} aria-disabled={stateOf(seat) === 'taken'} onChange={() => onToggle?.(seat)} />
              {nameOf(seat)}: {stateOf(seat) === 'taken' ? words.states.taken : legend[seat.category]}
            </label>
          </li>
        ))}
      </ul>
      {more}
    </div>
  );
}
