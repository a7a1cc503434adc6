// Publish, stop and resume.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { approvalAction } from '@/components/Approval';
import { Button } from '@/components/Button';
import { ErrorNotice, Notice } from '@/components/Notice';
import { command } from '@/lib/api';
import { useSeller } from '@/lib/seller';
import { venueTime } from '@/lib/venueTime';
import { type Show, showKey } from '../api';
import { showStates } from '../states';

type Action = 'publish' | 'stop';

/** `unsaved` says what the seller must finish before the sale can start. */
export function StageControls({ show, unsaved }: { show: Show; unsaved: string[] }) {
  const client = useQueryClient();
  const { may } = useSeller();
  const [wasRefused, setRefused] = useState(false);
  if (wasRefused && unsaved.length === 0) setRefused(false);
  const move = useMutation({
    mutationFn: (action: Action) => command<Show>('POST', `/api/shows/${show.id}/${action}`, {}),
    onMutate: () => show.version,
    onSuccess: (moved) => client.setQueryData(showKey(show.id), moved),
  });
  const button = (action: Action, label: string) => (
    <Button look={action === 'stop' ? 'plain' : 'primary'} busy={move.isPending} onClick={() => (action === 'publish' && unsaved.length > 0 ? setRefused(true) : move.mutate(action))}>
      {label}
    </Button>
  );
  const { status } = show;
  const actions = status !== 'cancelled' && status !== 'ended' && may('edit') && (
    <>
      {status === 'draft' && button('publish', t`Publish`)}
      {status === 'stopped' && button('publish', t`Resume selling`)}
      {(status === 'on_sale' || status === 'scheduled') && button('stop', t`Stop selling`)}
    </>
  );
  return (
    <>
      <Notice outcome isLine tone={status === 'on_sale' ? 'good' : 'plain'} title={showStates()[status]} actions={actions}>
        {status === 'scheduled' && show.saleOpensAt ? t`The sale opens on ${{ when: venueTime(show.saleOpensAt, show.timeZone) }}.` : show.cancellationFinished === false && t`Refunds are being issued.`}
      </Notice>
      {show.takenDown && <Notice tone="bad">{t`The operator has taken this show down. Only you can still open this page, and all buyers are refunded.`}</Notice>}
      {wasRefused && (
        <Notice tone="bad" title={t`The sale has not started`}>
          {unsaved.join(' ')}
        </Notice>
      )}
      {move.context === show.version && <ErrorNotice error={move.error} actions={approvalAction(move.error)} />}
    </>
  );
}
