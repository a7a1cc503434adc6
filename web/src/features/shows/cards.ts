// Lists of shows, in which the server gives one date for each production.
import { infiniteQueryOptions } from '@tanstack/react-query';
import { send } from '@/lib/api';
import { keys } from '@/lib/keys';
import type { Show } from './api';

/** Of the production, or of a show without one. */
export const cardIdOf = (show: Show): string => show.productionId ?? show.id;

/** A production that runs for very long can come again on a later page. */
export function cardsOf(shows: Show[]): Show[] {
  const seen = new Set<string>();
  return shows.filter((show) => seen.size < seen.add(cardIdOf(show)).size);
}

export const showListQuery = (path: string, organisation?: string) =>
  infiniteQueryOptions({
    queryKey: keys.showList(path, organisation),
    queryFn: ({ pageParam, signal }) => send<Show[]>('GET', pageParam, { signal, organisation }),
    initialPageParam: path,
    getNextPageParam: (page) => page.rest,
    staleTime: 0,
  });
