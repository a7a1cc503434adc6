// The query cache, filled with what came in the page.
import { type InfiniteData, QueryClient } from '@tanstack/react-query';
import { keepListsCurrent } from '@/features/tickets/cache';
import { isTransient, waitAfter } from '@/lib/api';
import { learnServerTime } from '@/lib/clock';
import { default_search, keys, type Page, programme_path } from '@/lib/keys';
import type { InitialState, Ticket } from '@/lib/schema';
import { applyShop } from '@/lib/shop';

const retry_ms_max = 5_000;

export function createQueryClient(initial: InitialState | null): QueryClient {
  const client = new QueryClient({
    defaultOptions: {
      queries: {
        networkMode: 'always', // a browser without a network reaches a node on its own machine
        // The feed keeps what is shown fresh; asking again is for when it was away.
        staleTime: 30_000,
        refetchOnWindowFocus: false,
        // What may pass by itself is tried for as long as the page shows it.
        retry: (_count, error) => isTransient(error),
        retryDelay: (count, error) => waitAfter(error, Math.min(500 * 2 ** count, retry_ms_max)),
      },
      mutations: { networkMode: 'always' }, // the client retries; a person sees that it does
    },
  });
  keepListsCurrent(client);
  if (!initial) return client;
  learnServerTime(Date.parse(initial.serverTime));
  client.setQueryData(keys.session, initial.currentUser); // undefined: it is asked for
  client.setQueryData(keys.config, initial.config);
  if (initial.shop) client.setQueryData(keys.shop, applyShop(initial.shop));
  if (initial.tickets) {
    const list: InfiniteData<Page<Ticket>, string> = { pages: [initial.tickets], pageParams: [''] };
    client.setQueryData(keys.ticketList(default_search), list);
  }
  const { shows, show, production } = initial;
  // These are only the first posters, so the list is read again unless there are none.
  if (shows) client.setQueryData(keys.showList(programme_path), { pages: [{ data: shows }], pageParams: [programme_path] }, shows.length > 0 ? { updatedAt: 1 } : {});
  if (show) client.setQueryData(keys.show(show.id), show);
  if (production) client.setQueryData(keys.production(production.id), production);
  return client;
}

/** What the node wrote into the page; null when it was served by something else. */
export function readInitialState(document: Document): InitialState | null {
  try {
    return JSON.parse(document.getElementById('initial-state')?.textContent ?? 'null') as InitialState | null;
  } catch {
    return null;
  }
}
