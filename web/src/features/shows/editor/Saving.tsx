// The buttons that save or discard a drawing, and what came of them.
import { t } from '@lingui/core/macro';
import type { UseMutationResult } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Button } from '@/components/Button';
import { ErrorNotice, Notice } from '@/components/Notice';
import { isStale } from '@/lib/api';
import css from '../shows.module.css';
import { type Drawing, seatsOf } from './drawing';
import type { Editing } from './useDrawing';

export function requireSeats(drawing: Drawing): void {
  if (drawing.flatMap(seatsOf).length === 0)
    throw new Error(
      t`Add a block of rows or a table first. General admission alone needs no plan.`,
    );
}

interface Props {
  label: string;
  editing: Editing;
  /** Its argument says whether somebody else's change may be replaced. */
  save: UseMutationResult<unknown, Error, boolean>;
  fields: string[]; // that show their errors themselves
}

export function Saving({ label, editing, save, fields }: Props): ReactNode {
  const overwrite = isStale(save.error) && (
    <Button onClick={() => save.mutate(true)}>{t`Replace it with my drawing`}</Button>
  );
  const discard = (): void => {
    save.reset();
    editing.discard();
  };
  return (
    <>
      <ErrorNotice error={save.error} fields={fields} actions={overwrite} />
      {save.isSuccess && !editing.isChanged && <Notice tone="good">{t`The hall is saved.`}</Notice>}
      <div className={css.row}>
        <Button type="submit" look="primary" busy={save.isPending}>
          {label}
        </Button>
        {editing.isChanged && <Button onClick={discard}>{t`Discard my changes`}</Button>}
        {editing.isChanged && (
          <p
            className={css.small}
          >{t`Your changes are not saved yet. This browser keeps them meanwhile.`}</p>
        )}
      </div>
    </>
  );
}
