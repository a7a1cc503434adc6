// Shows its children once the show's waiting room has admitted the user. A cookie carries the place.
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Button, ButtonLink } from '@/components/Button';
import { ErrorNotice, Notice } from '@/components/Notice';
import { send } from '@/lib/api';
import type { components } from '@/lib/api-types';
import { wayIn } from '@/lib/router';
import { useCurrentUser } from '@/lib/session';
import { words } from './texts';

type Place = components['schemas']['QueuePlace'];

const retry_ms = 2_000;

export function WaitingRoom({ showId, children }: { showId: string; children?: ReactNode }): ReactNode {
  const user = useCurrentUser();
  const client = useQueryClient();
  const queryKey = ['queue', showId, user?.id];
  const visit = async (method: 'POST' | 'GET' | 'DELETE'): Promise<Place> =>
    (await send<Place>(method, `/api/shows/${showId}/queue`, { own: true, fresh: true })).data;
  const { data: place, error } = useQuery({
    queryKey,
    // Only the first request joins, so a forgotten tab does not queue again and again.
    queryFn: () => visit(client.getQueryData(queryKey) ? 'GET' : 'POST'),
    enabled: Boolean(user),
    gcTime: 0,
    retry: false, // the interval repeats it without backing off, which could cost the turn
    refetchInterval: ({ state }) => (state.error ? retry_ms : (state.data?.pollInMs ?? false)),
    refetchIntervalInBackground: true,
    refetchOnWindowFocus: 'always',
  });
  const change = useMutation({ mutationFn: visit, onSuccess: (next) => client.setQueryData(queryKey, next) });

  if (user === null) {
    return (
      <Notice title={words.title} actions={<ButtonLink look="primary" to={wayIn()}>{words.signIn}</ButtonLink>}>
        {words.signInFirst}
      </Notice>
    );
  }
  if (!place) return error ? <ErrorNotice error={error} /> : <Notice tone="wait" title={words.joining} />;
  if (place.status === 'open' || place.status === 'admitted') {
    return (
      <>
        {place.expiresAt && <Notice tone="good" title={words.admitted}>{words.until(place.expiresAt)}</Notice>}
        {children}
      </>
    );
  }
  const isOutside = place.status === 'outside';
  const action = (
    <Button busy={change.isPending} onClick={() => change.mutate(isOutside ? 'POST' : 'DELETE')}>
      {isOutside ? words.rejoin : words.leave}
    </Button>
  );
  return (
    <>
      {isOutside ? (
        <Notice title={words.outside} actions={action} />
      ) : (
        <Notice tone="wait" title={place.position ? words.position(place.position) : words.early} actions={action}>
          <p>{place.position ? words.estimate(place.estimatedWaitMs ?? 0) : words.opens(place.opensInMs ?? 0)}</p>
          <p>{words.stay}</p>
        </Notice>
      )}
      <ErrorNotice error={change.error} />
    </>
  );
}
