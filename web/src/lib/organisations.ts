// The user's organisations, as the server lists them, and switching between them.
import { type QueryClient, useQuery, useQueryClient, type UseQueryResult } from '@tanstack/react-query';
import { useEffect } from 'react';
import { send } from './api';
import { keys } from './keys';
import type { Organisation } from './schema';
import { choiceOf, chooseSeller, updateChoice, useSeller } from './seller';
import { useConfig, useCurrentUser } from './session';

// Below the session's key, so the list is read again after a 401 and when the window gets the focus.
export const organisations_key = [...keys.session, 'organisations'];

/** Whether a page is about one show, production or ticket. */
export const namesResource = (path: string): boolean => /[\da-f]{24}/i.test(path);

/** The chosen organisation follows the list. If it has left the list, the user's own takes over. */
function follow(client: QueryClient, own: Organisation, all: Organisation[]): void {
  const before = choiceOf(client, own.id) ?? { ...own, lost: undefined };
  const listed = all.find(({ id }) => id === before.id);
  if (!listed) chooseSeller(client, own.id, own);
  updateChoice(client, own.id, listed ? { ...listed, lost: before.lost } : { ...own, lost: before.name });
}

export function useOrganisations(): UseQueryResult<Organisation[]> {
  const userId = useCurrentUser()?.id;
  return useQuery({
    queryKey: [...organisations_key, userId],
    queryFn: async ({ client, signal }) => {
      const { data } = await send<Organisation[]>('GET', '/api/organisations', { fresh: true, signal });
      const [own] = data;
      if (!own || own.id !== userId) return []; // another tab has signed somebody else in
      if (!signal.aborted) follow(client, own, data);
      return data;
    },
    enabled: userId !== undefined,
    staleTime: 0,
  });
}

/** In a venue's own shop: the organisations that the user can sell for. Undefined while that is not known, and in other shops. */
export function useVenues(): Organisation[] | undefined {
  const { singleVenue } = useConfig();
  const { data } = useOrganisations();
  return singleVenue ? data?.filter(({ approved }) => approved) : undefined;
}

/** Switches to an organisation that the user has just founded or joined. */
export function useEnter(): (entered: Organisation) => void {
  const client = useQueryClient();
  const userId = useCurrentUser()?.id ?? '';
  return (entered) => {
    void client.invalidateQueries({ queryKey: organisations_key }); // also drops an answer from before
    chooseSeller(client, userId, entered);
  };
}

/** Switches to the organisation with this ID, such as the owner of a show. `foreign`: the user is not a member. */
export function useSwitchTo(id: string | undefined): 'done' | 'waiting' | 'foreign' {
  const client = useQueryClient();
  const userId = useCurrentUser()?.id;
  const { data, isFetching, failureReason } = useOrganisations();
  const isDone = useSeller().id === id || id === undefined;
  const wanted = data?.find((each) => each.id === id);
  useEffect(() => {
    if (!isDone && wanted && userId !== undefined) chooseSeller(client, userId, wanted);
  }, [client, isDone, wanted, userId]);
  if (isDone) return 'done';
  return wanted || (isFetching && !failureReason) ? 'waiting' : 'foreign';
}
