// Publish and stop all dates of a production.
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

type Action = 'publish' | 'stop';

/** `unsaved` says what the seller must finish before the sale can start. */
export function ProductionControls({ production, unsaved }: { production: OwnProduction; unsaved: string[] }): ReactNode {
  const client = useQueryClient();
  const { may } = useSeller();
  const [wasRefused, setRefused] = useState(false);
  if (wasRefused && unsaved.length === 0) setRefused(false);
  const move = useMutation({
    mutationFn: (action: Action) => command<OwnProduction>('POST', `${pathOf(production)}/${action}`, {}),
    onSuccess: (moved) => client.setQueryData(keyOf(moved), moved),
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
    </>
  );
  return (
    <>
      <Notice outcome isLine tone={problems > 0 ? 'wait' : onSale > 0 ? 'good' : 'plain'} title={title} actions={actions}>
        {problems > 0 && plural({ count: problems }, { one: '# date could not follow the latest change. The list of dates says why.', other: '# dates could not follow the latest change. The list of dates says why.' })}
      </Notice>
      {wasRefused && (
        <Notice tone="bad" title={t`The sale has not started`}>
          {unsaved.join(' ')}
        </Notice>
      )}
      <ErrorNotice error={move.error} actions={approvalAction(move.error)} />
    </>
  );
}
