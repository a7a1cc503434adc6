// Cancels a show, or all dates of a production.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Dialog } from '@/components/Dialog';
import { ErrorNotice } from '@/components/Notice';
import { Section } from '@/components/Page';
import { command } from '@/lib/api';
import { keys } from '@/lib/keys';
import { type Schemas, useOwn } from '@/lib/office';
import { isProduction, keyOf, pathOf, type Staged } from '../api';

function wordsFor(show: Staged): Record<'action' | 'question' | 'yes' | 'no', string> {
  if (isProduction(show)) {
    return {
      action: t`Cancel the production`,
      question: t`Cancel all dates that have not begun?`,
      yes: t`Yes, cancel all dates`,
      no: t`Keep the production`,
    };
  }
  const action = show.status === 'draft' ? t`Discard the draft` : t`Cancel the show`;
  return {
    action,
    question: t`Cancel this show for good?`,
    yes: t`Yes, cancel the show`,
    no: t`Keep the show`,
  };
}

export function Cancelling({ show }: { show: Staged }): ReactNode {
  const client = useQueryClient();
  const [isAsking, setAsking] = useState(false);
  const cancel = useMutation({
    mutationFn: () => command<Staged>('POST', `${pathOf(show)}/cancel`, {}),
    onSuccess: (cancelled) => client.setQueryData(keyOf(cancelled), cancelled),
  });
  const seasons = useOwn<Schemas['Season'][]>(keys.shows, isAsking ? '/api/seasons' : undefined);
  const isInSeason = seasons.data?.some(({ showIds }) => showIds.includes(show.id));
  const { action, question, yes, no } = wordsFor(show);
  const consequence =
    show.status === 'draft'
      ? t`Nothing has been sold. This cannot be undone.`
      : t`Every ticket becomes void, and every buyer is refunded and notified. Whatever was already paid out to you is taken back, and buyers may have to wait for it. This cannot be undone.`;
  return (
    <Section title={action}>
      {isProduction(show) && (
        <p>{t`To postpone or cancel one date, open it in the list of dates.`}</p>
      )}
      <div>
        <Button look="danger" onClick={() => setAsking(true)}>
          {action}
        </Button>
      </div>
      {isAsking && (
        <Dialog title={question} closeLabel={no} onClose={() => setAsking(false)}>
          <p>{consequence}</p>
          {isInSeason && (
            <p>{t`This date is part of a season, which can then no longer be sold. Its holders get this date’s share back, and keep their other dates.`}</p>
          )}
          <ErrorNotice error={cancel.error} />
          <Button look="danger" busy={cancel.isPending} onClick={() => cancel.mutate()}>
            {yes}
          </Button>
        </Dialog>
      )}
    </Section>
  );
}
