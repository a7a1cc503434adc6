// Shows its children once the show's waiting room has admitted the user, and `meanwhile` until then. A cookie carries the place.
import { t } from '@lingui/core/macro';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useEffect, useState } from 'react';
import { Button, ButtonLink } from '@/components/Button';
import { ErrorNotice, Notice } from '@/components/Notice';
import { ProofOffer, UnlessConfirmed } from '@/components/ProveAddress';
import { send } from '@/lib/api';
import type { components } from '@/lib/api-types';
import { useCrowd } from '@/lib/crowd';
import { durationText, formatCount, formatSoon } from '@/lib/format';
import { wayIn } from '@/lib/router';
import { useCurrentUser } from '@/lib/session';
import { useShop } from '@/lib/shop';
import { asVisitor, hasQueuedAsVisitor, queueAsVisitor, stopQueueingAsVisitor } from '@/lib/visitor';

type Place = components['schemas']['QueuePlace'];

const retry_ms = 2_000;
const queue_polls_per_map_poll = 4; // whoever waits cannot choose a seat yet
const minute_ms = 60_000;

const roughly = (ms: number): string => durationText(Math.round(ms / minute_ms) * minute_ms);
const estimateText = (ms: number): string => (ms < minute_ms ? t`Estimated wait: less than a minute.` : t`Estimated wait: about ${{ duration: roughly(ms) }}.`);
const openingText = (ms: number): string =>
  ms < minute_ms
    ? t`The sale opens in less than a minute. Everyone here by then is put in random order.`
    : t`The sale opens in about ${{ duration: roughly(ms) }}. Everyone here by then is put in random order.`;

interface Props {
  showId: string;
  isOnSale: boolean;
  needsAccount?: boolean;
  onLinkSent: () => void; // the link that proves an address opens another tab
  meanwhile?: ReactNode;
  children?: ReactNode;
}

export function WaitingRoom({ showId, isOnSale, needsAccount, onLinkSent, meanwhile, children }: Props): ReactNode {
  const user = useCurrentUser();
  const client = useQueryClient();
  const { guestCheckout, sendsMail } = useShop();
  const takesGuests = guestCheckout && !needsAccount;
  const [hasJoined, setJoined] = useState(() => hasQueuedAsVisitor(showId));
  const isVisitor = hasJoined && (user ? !needsAccount : takesGuests);
  const queryKey = ['queue', showId, isVisitor || user?.id];
  useEffect(() => {
    if (needsAccount && hasJoined) stopQueueingAsVisitor();
  }, [needsAccount, hasJoined]);
  const join = (): void => {
    queueAsVisitor(showId);
    setJoined(true);
  };
  const visit = (method: 'POST' | 'GET' | 'DELETE'): Promise<Place> => {
    const request = async (bearer?: string): Promise<Place> => (await send<Place>(method, `/api/shows/${showId}/queue`, { own: true, fresh: true, bearer })).data;
    return isVisitor ? asVisitor(request) : request();
  };
  const { data: place, error } = useQuery({
    queryKey,
    // Only the first request joins, so a forgotten tab does not queue again and again.
    queryFn: () => visit(client.getQueryData(queryKey) ? 'GET' : 'POST'),
    enabled: Boolean(user) || isVisitor,
    gcTime: 0,
    retry: false, // the interval repeats it without backing off, which could cost the turn
    refetchInterval: ({ state }) => (state.error ? retry_ms : (state.data?.pollInMs ?? false)),
    refetchIntervalInBackground: true,
    refetchOnWindowFocus: 'always',
  });
  useCrowd(place?.status === 'waiting' ? queue_polls_per_map_poll * (place.pollInMs ?? 0) : 0);
  const change = useMutation({ mutationFn: visit, onSuccess: (next) => client.setQueryData(queryKey, next) });

  const waiting = (notice: ReactNode): ReactNode => (
    <>
      {notice}
      {meanwhile}
    </>
  );
  if (user === null && !isVisitor) {
    const ways = (
      <>
        {takesGuests && <Button look="primary" onClick={join}>{t`Join as a guest`}</Button>}
        <ButtonLink look={takesGuests ? 'plain' : 'primary'} to={wayIn()}>{t`Sign in to join`}</ButtonLink>
      </>
    );
    return waiting(
      <Notice title={t`This show has a waiting room`} actions={ways}>
        {isOnSale ? t`The sale is open. Visitors are let in one after another.` : t`Everyone who joins before the sale opens has the same chance.`}
      </Notice>
    );
  }
  if (!place && !error) return waiting(<Notice tone="wait" title={t`Finding your place…`} />);
  if (!place) {
    return waiting(
      <>
        <ErrorNotice error={error} />
        <ProofOffer error={error} onSent={onLinkSent} />
      </>
    );
  }
  if (place.status === 'open' || place.status === 'admitted') {
    return (
      <>
        {place.expiresAt && <Notice tone="good" title={t`It is your turn`}>{t`You can order until ${{ time: formatSoon(new Date(place.expiresAt)) }}.`}</Notice>}
        {children}
      </>
    );
  }
  const isOutside = place.status === 'outside';
  const action = (
    <Button busy={change.isPending} onClick={() => change.mutate(isOutside ? 'POST' : 'DELETE')}>
      {isOutside ? t`Join the line again` : t`Leave the line`}
    </Button>
  );
  return waiting(
    <>
      {place.standby ? (
        <>
          <Notice tone="wait" title={t`Others from your network or your address are ahead of you`} actions={action}>
            {t`Keep this page open. You join the line as soon as one of them is done. Each confirmed e-mail address gets a place of its own.`}
          </Notice>
          {sendsMail && <UnlessConfirmed onSent={onLinkSent} />}
        </>
      ) : isOutside ? (
        <Notice title={t`You are no longer in line`} actions={action} />
      ) : (
        <Notice tone="wait" title={place.position ? t`You are number ${{ position: formatCount(place.position) }} in line` : t`You are in the waiting room`} actions={action}>
          <p>{place.position ? estimateText(place.estimatedWaitMs ?? 0) : openingText(place.opensInMs ?? 0)}</p>
          <p>{t`Keep this page open. Reloading it does not cost your place.`}</p>
        </Notice>
      )}
      <ErrorNotice error={change.error} />
    </>
  );
}
