// Takes a saved hall into a show's drawing, or saves that drawing for other shows.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { CommandForm } from '@/components/CommandForm';
import { Disclosure } from '@/components/Disclosure';
import { ErrorNotice } from '@/components/Notice';
import { Select } from '@/components/Select';
import { send } from '@/lib/api';
import { useSeller } from '@/lib/seller';
import css from '../shows.module.css';
import { drawingIn, halls_key, newHallId, type SavedHall, saveHall, useHalls } from './halls';
import { requireSeats } from './Saving';
import type { Editing } from './useDrawing';

export function UseSavedHall({ editing }: { editing: Editing }): ReactNode {
  const { organisation } = useSeller();
  const halls = useHalls().data ?? [];
  const take = useMutation({
    mutationFn: async (id: string) => {
      const { data } = await send<SavedHall>('GET', `/api/halls/${id}`, {
        own: true,
        fresh: true,
        organisation,
      });
      const refusal = editing.edit(drawingIn(data));
      if (refusal) throw new Error(refusal);
    },
  });
  if (halls.length === 0) return null;
  return (
    <div className={`${css.stack} ${css.narrow}`}>
      <Select
        label={t`Use a saved hall`}
        hint={t`The show gets a copy, so later changes to the saved hall do not reach it.`}
        value=""
        options={[
          ['', t`Choose a hall`],
          ...halls.map(({ id, name }): [string, string] => [id, name]),
        ]}
        onChange={take.mutate}
      />
      <ErrorNotice error={take.error} />
    </div>
  );
}

export function KeepHall({ editing: { drawing } }: { editing: Editing }): ReactNode {
  const client = useQueryClient();
  const { organisation } = useSeller();
  const keep = async ({ name = '' }: Record<string, string>): Promise<void> => {
    requireSeats(drawing);
    await saveHall({ id: newHallId(), name }, drawing, organisation);
    await client.invalidateQueries({ queryKey: halls_key });
  };
  const form = (): ReactNode => (
    <CommandForm
      label={t`Add to my halls`}
      fields={[{ name: 'name', label: t`Name of the hall` }]}
      run={keep}
      done={t`You find it under Halls, and can use it for other shows.`}
    />
  );
  return <Disclosure items={[{ label: t`Keep this hall for other shows`, form }]} />;
}
