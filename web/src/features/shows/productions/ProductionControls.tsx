// Publish, stop and cancel all dates of a production.
import { plural, t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { approvalAction } from '@/components/Approval';
import { Button, type ButtonLook } from '@/components/Button';
import { ErrorNotice, Notice } from '@/components/Notice';
import { command } from '@/lib/api';
import { formatCount } from '@/lib/format';
import { useSeller } from '@/lib/seller';
import { keyOf, type OwnProduction, pathOf, type ProductionDate } from '../api';
import { showStates } from '../states';

type Action = 'publish' | 'stop' | 'cancel';

/** `unsaved` says what the seller must finish before the sale can start. */
export function ProductionControls({ production, unsaved }: { production: OwnProduction; unsaved: string[] }): ReactNode {
  const client = useQueryClient();
  const { may } = useSeller();
  const [isAsking, setAsking] = useState(false);
  const [wasRefused, setRefused] = useState(false);
  if (wasRefused && unsaved.length === 0) setRefused(false);
  const move = useMutation({
    mutationFn: (action: Action) => command<OwnProduction>('POST', `${pathOf(production)}/${action}`, {}),
    onSuccess: (moved) => {
      client.setQueryData(keyOf(moved), moved);
      setAsking(false);
    },
  });
  const button = (action: Action, look: ButtonLook, label: string): ReactNode => (
    <Button look={look} busy={move.isPending} onClick={() => (action === 'publish' && unsaved.length > 0 ? setRefused(true) : move.mutate(action))}>
      {label}
    </Button>
  );
  const { status, dates } = production;
  const countOf = (...states: ProductionDate['status'][]): number => dates.filter((date) => states.includes(date.status)).length;
  const [onSale, problems] = [countOf('on_sale'), dates.filter(({ problem }) => problem).length];
  const title = status === 'cancelled' || countOf('draft') === dates.length ? showStates()[status === 'cancelled' ? status : 'draft'] : t`Dates on sale: ${{ count: formatCount(onSale) }} of ${{ all: formatCount(dates.length) }}`;
  const actions = status !== 'cancelled' && may('edit') && (
    <>
      {countOf('draft', 'stopped', 'unavailable') > 0 && button('publish', 'primary', countOf('stopped') === 0 ? t`Publish all dates` : countOf('draft') === 0 ? t`Resume all dates` : t`Publish and resume all dates`)}
      {countOf('on_sale', 'scheduled') > 0 && button('stop', 'plain', t`Stop selling all dates`)}
      {may('manage') && <Button look="danger" onClick={() => setAsking(true)}>{t`Cancel the production`}</Button>}
    </>
  );
  const confirmation = (
    <>
      {button('cancel', 'primary', t`Yes, cancel all dates`)}
      <Button onClick={() => setAsking(false)}>{t`Keep the production`}</Button>
    </>
  );
  return (
    <>
      <Notice outcome tone={problems > 0 ? 'wait' : onSale > 0 ? 'good' : 'plain'} title={title} actions={actions}>
        {problems > 0 && plural({ count: problems }, { one: '# date could not follow the latest change. The list says why.', other: '# dates could not follow the latest change. The list says why.' })}
      </Notice>
      {isAsking && (
        <Notice tone="bad" title={t`Cancel all dates that have not begun?`} actions={confirmation}>
          {t`Every ticket becomes void, and every buyer is refunded and notified. Whatever was already paid out to you is taken back, and buyers may have to wait for it. This cannot be undone.`}
        </Notice>
      )}
      {wasRefused && (
        <Notice tone="bad" title={t`The sale has not started`}>
          {unsaved.join(' ')}
        </Notice>
      )}
      <ErrorNotice error={move.error} actions={approvalAction(move.error)} />
    </>
  );
}
