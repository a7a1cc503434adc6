// The category and the kind of the selected seats.
import { plural, t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Button } from '@/components/Button';
import { Select } from '@/components/Select';
import { isSameName, type SeatKind } from '../api';
import { kindNames } from '../map/kinds';
import type { DrawnSeat } from './drawing';
import css from './editor.module.css';
import { type Apply, NameEntry } from './Entry';

/** Undefined deletes the seats. */
type Change = Partial<DrawnSeat> | undefined;

interface Props {
  seats: DrawnSeat[];
  categories: string[];
  change: Apply<Change>;
  act: (change: Change) => void;
  onClear: () => void;
}

export function SeatFields({ seats, categories, change, act, onClear }: Props): ReactNode {
  const choice = (
    name: 'category' | 'kind',
    options: [string, string][],
  ): { value: string; options: [string, string][] } => {
    const [value = '', other] = new Set(seats.map((seat) => seat[name]));
    return other === undefined
      ? { value, options }
      : { value: '', options: [['', t`Several`], ...options] };
  };
  return (
    <div className={css.fields}>
      <p role="status" className={css.whole}>
        {seats.length > 0
          ? plural(
              { count: seats.length },
              { one: '# seat is selected.', other: '# seats are selected.' },
            )
          : t`Click seats, or drag a frame around them.`}
      </p>
      {seats.length > 0 && (
        <>
          <Select
            label={t`Category`}
            {...choice(
              'category',
              categories.map((name) => [name, name]),
            )}
            onChange={(category) => category && act({ category })}
          />
          <NameEntry
            label={t`New category`}
            value=""
            apply={(name) =>
              change({ category: categories.find((each) => isSameName(each, name)) ?? name })
            }
          />
          <div className={css.whole}>
            <Select
              label={t`Kind of seat`}
              {...choice('kind', Object.entries(kindNames()))}
              onChange={(kind) => kind && act({ kind: kind as SeatKind })}
            />
          </div>
          <div className={css.buttons}>
            <Button onClick={onClear}>{t`Clear the selection`}</Button>
            <Button onClick={() => act(undefined)}>{t`Delete the seats`}</Button>
          </div>
        </>
      )}
    </div>
  );
}
