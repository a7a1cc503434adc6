// What a seller can correct without editing the file: the meaning of columns, seats that are never sold, and missing aisles.
import { plural, t } from '@lingui/core/macro';
import { Button } from '@/components/Button';
import { Notice } from '@/components/Notice';
import { Select } from '@/components/Select';
import type { SeatColumns, SeatPreview } from '../api';
import css from '../shows.module.css';
import type { SeatFile } from './seatFile';

const columnLabels = () => ({
  section: t`Section column`,
  row: t`Row column`,
  seat: t`Seat column`,
  category: t`Category column`,
  price: t`Price column`,
  x: t`X position column`,
  y: t`Y position column`,
  kind: t`Kind column`,
});

interface Props {
  source: SeatFile;
  onChange: (source: SeatFile) => void;
}

export function ColumnChoices({ columns, source, onChange }: Props & { columns: SeatColumns }) {
  const shown = { ...columns.used, ...source.mapping };
  const fields = Object.keys(columnLabels()) as (keyof SeatColumns['used'])[];
  const [ignored, unlisted] = [columns.ignored.join(', '), columns.ignoredCount - columns.ignored.length];
  const titles = [...new Set([...columns.titles, ...Object.values(columns.used)])];
  return (
    <>
      <fieldset className={css.group}>
        <legend>{t`Columns`}</legend>
        {fields.map((field) => (
          <Select
            key={field}
            label={columnLabels()[field]}
            value={shown[field] ?? ''}
            options={[['', t`None`], ...titles.map((title): [string, string] => [title, title])]}
            // Other columns give other warnings, so the chosen aisles no longer apply.
            onChange={(title) => onChange({ ...source, mapping: { ...shown, [field]: title }, aisles: [] })}
          />
        ))}
      </fieldset>
      {columns.ignoredCount > 0 && <Notice tone="wait">{unlisted > 0 ? t`Ignored: ${ignored} and ${plural(unlisted, { one: '# more', other: '# more' })}.` : t`Ignored: ${ignored}.`}</Notice>}
    </>
  );
}

export function UnsoldChoices({ found, source, onChange }: Props & { found: SeatPreview }) {
  // The request separates the names by commas, so it cannot name a category that has one.
  const names = [...new Set([...found.categories.map(({ name }) => name), ...source.unsold])].filter((name) => !name.includes(',')).sort();
  const toggle = (name: string) => onChange({ ...source, unsold: names.filter((each) => source.unsold.includes(each) !== (each === name)) });
  if (names.length < 2) return null;
  return (
    <fieldset className={css.group}>
      <legend>{t`Categories that are never sold, such as a sound desk`}</legend>
      {names.map((name) => (
        <label key={name} className={css.check}>
          <input type="checkbox" checked={source.unsold.includes(name)} onChange={() => toggle(name)} />
          <bdi>{name}</bdi>
        </label>
      ))}
    </fieldset>
  );
}

export function AisleChoices({ found: { warnings = [], warningCount = 0 }, source, onChange }: Props & { found: SeatPreview }) {
  const choose = (aisles: SeatFile['aisles']) => onChange({ ...source, aisles });
  const add = (id: number) => choose(source.aisles === 'all' ? 'all' : [...source.aisles, id]);
  return (
    <>
      {warningCount > 0 && (
        <Notice
          tone="wait"
          title={t`The seat numbers suggest ${plural({ count: warningCount }, { one: '# missing aisle', other: '# missing aisles' })}`}
          actions={warningCount > 1 && <Button onClick={() => choose('all')}>{t`Add all ${plural({ count: warningCount }, { one: '# aisle', other: '# aisles' })}`}</Button>}
        >
          {warnings.map(({ id, section, row, seats }) => (
            <p key={id} className={css.row}>
              <span id={`seat-warning-${id}`}>{t`${{ place: section ? t`${section}, row ${row}` : t`Row ${row}` }}: seats ${{ first: seats[0] ?? '' }} and ${{ second: seats[1] ?? '' }} will be sold as neighbours`}</span>
              <Button look="quiet" aria-describedby={`seat-warning-${id}`} onClick={() => add(id)}>
                {t`Add an aisle`}
              </Button>
            </p>
          ))}
          {warningCount > warnings.length && <p>{plural({ count: warningCount - warnings.length }, { one: '# more is not listed.', other: '# more are not listed.' })}</p>}
        </Notice>
      )}
      {source.aisles.length > 0 && <Notice actions={<Button onClick={() => choose([])}>{t`Remove the added aisles`}</Button>}>{t`The preview includes the aisles that you added.`}</Notice>}
    </>
  );
}
