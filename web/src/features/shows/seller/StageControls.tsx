// Publish, stop, resume and cancel.
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { Button } from '@/components/Button';
import { ErrorNotice, Notice } from '@/components/Notice';
import { command } from '@/lib/api';
import { venueTime } from '@/lib/venueTime';
import { type Show, showKey } from '../api';
import { showTexts } from '../texts';
import { sellerTexts } from './texts';

const words = sellerTexts.stage;
type Action = 'publish' | 'stop' | 'cancel';

/** `unsaved` says what the seller must finish before the sale can start. */
export function StageControls({ show, unsaved }: { show: Show; unsaved: string[] }) {
  const client = useQueryClient();
  const [isAsking, setAsking] = useState(false);
  const [wasRefused, setRefused] = useState(false);
  if (wasRefused && unsaved.length === 0) setRefused(false);
  const move = useMutation({
    mutationFn: (action: Action) => command<Show>('POST', `/api/shows/${show.id}/${action}`, {}),
    onSuccess: (moved) => {
      client.setQueryData(showKey(show.id), moved);
      setAsking(false);
    },
  });
  const button = (action: Action, label: string) => (
    <Button look={action === 'stop' ? 'plain' : 'primary'} busy={move.isPending} onClick={() => (action === 'publish' && unsaved.length > 0 ? setRefused(true) : move.mutate(action))}>
      {label}
    </Button>
  );
  const { status } = show;
  const confirmation = (
    <>
      {button('cancel', words.confirm)}
      <Button onClick={() => setAsking(false)}>{words.keep}</Button>
    </>
  );
  const actions = status !== 'cancelled' && (
    <>
      {status === 'draft' && button('publish', words.publish)}
      {status === 'stopped' && button('publish', words.resume)}
      {(status === 'on_sale' || status === 'scheduled') && button('stop', words.stop)}
      <Button look="danger" onClick={() => setAsking(true)}>
        {status === 'draft' ? words.discard : words.cancel}
      </Button>
    </>
  );
  return (
    <>
      <Notice outcome tone={status === 'on_sale' ? 'good' : 'plain'} title={showTexts.status[status]} actions={actions}>
        {status === 'scheduled' && show.saleOpensAt ? showTexts.page.opens(venueTime(show.saleOpensAt, show.timeZone)) : show.cancellationFinished === false && words.refunding}
      </Notice>
      {show.takenDown && <Notice tone="bad">{showTexts.page.takenDown}</Notice>}
      {isAsking && (
        <Notice tone="bad" title={words.sure} actions={confirmation}>
          {status !== 'draft' && words.consequence}
        </Notice>
      )}
      {wasRefused && (
        <Notice tone="bad" title={words.notStarted}>
          {unsaved.join(' ')}
        </Notice>
      )}
      <ErrorNotice error={move.error} />
    </>
  );
}
