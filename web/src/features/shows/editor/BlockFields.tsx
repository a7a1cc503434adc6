// The rows of the chosen block: all at once, and one by one.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Select } from '@/components/Select';
import { drawn_seats_max, labelFault, tooManySeats } from './checks';
import type { DrawnRow, Piece } from './drawing';
import css from './editor.module.css';
import { type Apply, Entry, NameEntry, NumberEntry } from './Entry';
import * as rowsOf from './rows';

const rows_max = 200;
const row_seats_max = 300;
const curve_max = 180; // degrees that the longest row spans

export interface PieceProps {
  piece: Piece;
  /** For a field, which shows a refusal itself. */
  change: Apply<Partial<Piece>>;
  /** For a button or a menu. The editor shows a refusal. */
  act: (change: Partial<Piece>) => void;
  onSelectSeats: (rows: DrawnRow[]) => void;
}

const rule_names: Record<rowsOf.Rule, string> = {
  ascending: '1 2 3 4 5 6',
  descending: '6 5 4 3 2 1',
  odd: '1 3 5 7 9 11',
  inward: '1 3 5 6 4 2',
  outward: '5 3 1 2 4 6',
};

const itemsIn = (text: string): string[] =>
  text.split(/[,;]/.test(text) ? / ?[,;] ?/ : ' ').filter(Boolean);

export function BlockFields(props: PieceProps): ReactNode {
  const { piece, change, act } = props;
  const { rows } = piece;
  const longest = rowsOf.longestRow(piece);
  const count = longest.seats.length;
  const numbering = rowsOf.numberingOf(longest);
  const numbered = (next: Partial<rowsOf.Numbering>): Partial<Piece> => ({
    rows: rows.map((row) => {
      const own = { rule: 'ascending' as const, first: 1, ...numbering, ...next };
      return rowsOf.relabelled(row, rowsOf.labelsFor(own, row.seats.length));
    }),
  });
  // The rows keep the angle that they span.
  const reshape: Apply<(row: DrawnRow) => DrawnRow> = (shape) => {
    const stretch = rowsOf.lengthOf(shape(longest)) / rowsOf.lengthOf(longest) || 1;
    return change({ rows: rows.map(shape), bend: piece.bend / stretch });
  };
  const setAisles: Apply<string> = (text) => {
    const aisles = [...new Set(itemsIn(text).map(Number))];
    if (!aisles.every((before) => Number.isInteger(before) && before > 0 && before < count))
      return t`Enter how many seats of a row lie before each aisle, such as 4, 12.`;
    return reshape((row) => rowsOf.withAisles(row, aisles));
  };
  const degreesPerBend = (Math.max(1, rowsOf.lengthOf(longest)) * 180) / Math.PI;
  const rules = Object.entries(rule_names);
  return (
    <>
      <NumberEntry
        label={t`Rows`}
        value={rows.length}
        range={[1, rows_max]}
        apply={(n) =>
          n * count > drawn_seats_max
            ? tooManySeats()
            : change({ rows: rowsOf.withRowCount(rows, n) })
        }
      />
      <NumberEntry
        label={t`Seats per row`}
        value={count}
        range={[1, row_seats_max]}
        apply={(n) =>
          n * rows.length > drawn_seats_max
            ? tooManySeats()
            : reshape((row) => rowsOf.resized(row, n))
        }
      />
      <NameEntry
        label={t`First row`}
        value={rows[0]?.label ?? ''}
        mayBeEmpty
        apply={(first) => change({ rows: rowsOf.lettered(rows, first) })}
      />
      <Entry
        label={t`Aisles after seats`}
        value={rowsOf.aislesOf(longest).join(', ')}
        apply={setAisles}
      />
      <Select
        label={t`Numbering`}
        value={numbering?.rule ?? ''}
        options={numbering ? rules : [['', t`Your own`], ...rules]}
        onChange={(rule) => rule && act(numbered({ rule: rule as rowsOf.Rule }))}
      />
      <NumberEntry
        label={t`Lowest number`}
        value={numbering?.first ?? 1}
        range={[0, 99_999]}
        apply={(first) => change(numbered({ first }))}
      />
      <NumberEntry
        label={t`Curve in degrees`}
        value={piece.bend * degreesPerBend}
        range={[0, curve_max]}
        apply={(degrees) => change({ bend: degrees / degreesPerBend })}
      />
      <RowFields {...props} />
    </>
  );
}

function RowFields({ piece: { rows }, change, act, onSelectSeats }: PieceProps): ReactNode {
  const [wanted, setWanted] = useState(0);
  const at = Math.min(wanted, rows.length - 1);
  const row = rows[at];
  if (!row) return null;
  const set: Apply<DrawnRow> = (next) =>
    change({ rows: rows.map((each) => (each === row ? next : each)) });
  const setSeats: Apply<string> = (text) => {
    const labels = itemsIn(text);
    if (labels.length === 0 || labels.length > row_seats_max)
      return t`Enter from 1 to ${{ most: row_seats_max }} seat numbers, separated by commas.`;
    return labels.map(labelFault).find(Boolean) ?? set(rowsOf.withLabels(row, labels));
  };
  const copy = (): void => {
    act({ rows: rowsOf.withCopyOf(rows, row) });
    setWanted(rows.length);
  };
  return (
    <fieldset className={`${css.fields} ${css.part}`}>
      <legend>{t`One row`}</legend>
      <Select
        label={t`Row`}
        value={at}
        options={rows.map(({ label }, i) => [i, label])}
        onChange={(i) => setWanted(Number(i))}
      />
      <NameEntry
        key={at}
        label={t`Name of the row`}
        value={row.label}
        mayBeEmpty={rows.length === 1}
        apply={(label) => set({ ...row, label })}
      />
      <div className={css.whole}>
        <Entry
          key={at}
          label={t`Seat numbers`}
          hint={t`Add, remove or rename single seats here.`}
          value={rowsOf.labelsOf(row).join(', ')}
          apply={setSeats}
        />
      </div>
      <div className={css.buttons}>
        <Button onClick={copy}>{t`Copy the row`}</Button>
        <Button onClick={() => onSelectSeats([row])}>{t`Select the row’s seats`}</Button>
        {rows.length > 1 && (
          <Button
            onClick={() => act({ rows: rows.filter((each) => each !== row) })}
          >{t`Delete the row`}</Button>
        )}
      </div>
    </fieldset>
  );
}
