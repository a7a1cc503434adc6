// What a seller can correct without editing the file: the meaning of columns, and missing aisles.
import { Button } from '@/components/Button';
import { Notice } from '@/components/Notice';
import type { SeatColumns, SeatPreview } from '../api';
import { Select } from '../Select';
import css from '../shows.module.css';
import type { SeatFile } from './seatFile';
import { sellerTexts } from './texts';

const words = sellerTexts.seats;
const fields = Object.keys(words.columns.labels) as (keyof SeatColumns['used'])[];

interface Props {
  source: SeatFile;
  onChange: (source: SeatFile) => void;
}

export function ColumnChoices({ columns, source, onChange }: Props & { columns: SeatColumns }) {
  const shown = { ...columns.used, ...source.mapping };
  const titles = [...new Set([...columns.titles, ...Object.values(columns.used)])];
  return (
    <>
      <fieldset className={css.group}>
        <legend>{words.columns.title}</legend>
        {fields.map((field) => (
          <Select
            key={field}
            label={words.columns.labels[field]}
            value={shown[field] ?? ''}
            options={[['', words.columns.none], ...titles.map((title): [string, string] => [title, title])]}
            // Other columns give other warnings, so the chosen aisles no longer apply.
            onChange={(title) => onChange({ ...source, mapping: { ...shown, [field]: title }, aisles: [] })}
          />
        ))}
      </fieldset>
      {columns.ignoredCount > 0 && <Notice tone="wait">{words.columns.ignored(columns.ignored, columns.ignoredCount)}</Notice>}
    </>
  );
}

export function AisleChoices({ found: { warnings = [], warningCount = 0 }, source, onChange }: Props & { found: SeatPreview }) {
  const choose = (aisles: SeatFile['aisles']) => onChange({ ...source, aisles });
  const add = (id: number) => choose(source.aisles === 'all' ? 'all' : [...source.aisles, id]);
  return (
    <>
      {warningCount > 0 && (
        <Notice tone="wait" title={words.gaps.title(warningCount)} actions={warningCount > 1 && <Button onClick={() => choose('all')}>{words.gaps.addAll(warningCount)}</Button>}>
          {warnings.map(({ id, message }) => (
            <p key={id} className={css.row}>
              <span id={`seat-warning-${id}`}>{message}</span>
              <Button look="quiet" aria-describedby={`seat-warning-${id}`} onClick={() => add(id)}>
                {words.gaps.add}
              </Button>
            </p>
          ))}
          {warningCount > warnings.length && <p>{words.gaps.unlisted(warningCount - warnings.length)}</p>}
        </Notice>
      )}
      {source.aisles.length > 0 && <Notice actions={<Button onClick={() => choose([])}>{words.gaps.undo}</Button>}>{words.gaps.added}</Notice>}
    </>
  );
}
