// Adds dates to a production, as drafts.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Form } from '@/components/Form';
import { ErrorNotice } from '@/components/Notice';
import { once } from '@/lib/intent';
import { keyOf, type OwnProduction, pathOf } from '../api';
import { type OnUnsaved, useUnsaved } from '../seller/useUnsaved';
import css from '../shows.module.css';
import { dateFieldNames, DateFields } from './DateFields';

export function AddDates({ production, onUnsaved }: { production: OwnProduction; onUnsaved: OnUnsaved }): ReactNode {
  const client = useQueryClient();
  const [dates, setDates] = useState<string[]>([]);
  useUnsaved(dates.length > 0, onUnsaved);
  const add = useMutation({
    mutationFn: (sent: string[]) => once<OwnProduction>(`dates:${production.id}`, `${pathOf(production)}/dates`, { dates: sent }),
    onSuccess: (stored, sent) => {
      client.setQueryData(keyOf(stored), stored);
      setDates((now) => now.filter((date) => !sent.includes(date)));
    },
  });
  return (
    <Form label={t`More dates`} error={add.error} onSubmit={() => add.mutate(dates)}>
      <DateFields key={production.dates.length} dates={dates} timeZone={production.timeZone} onChange={setDates} error={add.error} sent={add.variables} />
      <ErrorNotice error={add.error} fields={dateFieldNames(add.variables)} />
      <div className={css.row}>
        <Button type="submit" look={dates.length > 0 ? 'primary' : 'plain'} busy={add.isPending}>
          {t`Save the new dates`}
        </Button>
        <p role="status">{add.isSuccess && dates.length === 0 && t`The new dates are drafts. Publish to put them on sale.`}</p>
      </div>
    </Form>
  );
}
