// What is asked of the server about single tickets: the list, which comes first, does without it.
import { infiniteQueryOptions, queryOptions } from '@tanstack/react-query';
import { send, sendForAll } from '@/lib/api';
import { keys, type Page } from '@/lib/keys';
import type { Ticket, TicketHistoryEntry } from '@/lib/schema';
import type { Seller } from '@/lib/seller';
import { newest } from './cache';

export function ticketQuery(id: string) {
  return queryOptions({
    queryKey: keys.ticket(id),
    queryFn: async ({ signal }) => newest((await send<Ticket>('GET', `/api/tickets/${id}`, { signal })).data),
  });
}

/** Everything that the seller sells, newest first. The server lists it in order of creation. */
export function myTicketsQuery({ id, organisation }: Seller) {
  return queryOptions({
    queryKey: [...keys.myTickets, id],
    queryFn: async ({ signal }) => (await sendForAll<Ticket>('/api/tickets/mine', { signal, organisation, own: true })).map(newest).reverse(),
  });
}

export function historyQuery(id: string) {
  return infiniteQueryOptions({
    queryKey: keys.history(id),
    queryFn: async ({ pageParam, signal }): Promise<Page<TicketHistoryEntry>> => {
      const after = pageParam ? `&after=${pageParam}` : '';
      const path = `/api/tickets/${id}/history?limit=100${after}`;
      const { data, next } = await send<TicketHistoryEntry[]>('GET', path, { signal });
      return { rows: data, next };
    },
    initialPageParam: '',
    getNextPageParam: (last) => last.next,
  });
}

const last_events_max = 20;

/** The events up to a version: they tell a ticket on hold from a sold one, and since when. */
export function lastEventsQuery(id: string, version: number) {
  return queryOptions({
    queryKey: keys.lastEvents(id, version),
    queryFn: async ({ signal }) => {
      const range = version < last_events_max ? `limit=${version + 1}` : `limit=${last_events_max}&after=${version - last_events_max}`;
      return (await send<TicketHistoryEntry[]>('GET', `/api/tickets/${id}/history?${range}`, { signal })).data;
    },
    staleTime: Infinity, // a version never changes
  });
}

/** The history has no name for the end of a resale: the ticket returns to its holder's order without being reserved. */
export const endsResale = (entry: TicketHistoryEntry | undefined, before: TicketHistoryEntry | undefined): boolean =>
  entry?.event === 'updated' && entry.ticket.orderId !== undefined && before !== undefined && before.ticket.orderId === undefined;
