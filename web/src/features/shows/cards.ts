// A list has one card for each production, however many of its dates the list holds.
import { infiniteQueryOptions } from '@tanstack/react-query';
import { type Answer, type Options, send } from '@/lib/api';
import { keys } from '@/lib/keys';
import type { Show } from './api';

export interface Card {
  id: string; // of the production, or of a show without one
  dates: Show[];
  /** The earliest date among those that a buyer has most use for. */
  lead: Show;
}

const stages: Show['status'][] = ['on_sale', 'scheduled', 'draft', 'stopped', 'ended', 'cancelled'];

const byUse = (a: Show, b: Show): number => stages.indexOf(a.status) - stages.indexOf(b.status) || Number(a.soldOut) - Number(b.soldOut) || a.startsAtUtc.localeCompare(b.startsAtUtc);

export function cardsOf(shows: Show[]): Card[] {
  const cards = new Map<string, Card>();
  for (const show of shows) {
    const id = show.productionId ?? show.id;
    const card = cards.get(id) ?? { id, dates: [], lead: show };
    card.dates.push(show);
    if (byUse(show, card.lead) < 0) card.lead = show;
    cards.set(id, card);
  }
  return [...cards.values()];
}

const cards_wanted = 12;
const requests_max = 8;

/** The dates of a production make one card, so it reads on until there are enough cards for a page. */
async function readCards(path: string, options: Options): Promise<Answer<Show[]>> {
  let page = await send<Show[]>('GET', path, options);
  for (let requests = 1; page.rest && requests < requests_max && page.data.some(({ productionId }) => productionId) && cardsOf(page.data).length < cards_wanted; ++requests) {
    const next = await send<Show[]>('GET', page.rest, options);
    page = { ...next, data: [...page.data, ...next.data] };
  }
  return page;
}

export const showListQuery = (path: string, organisation?: string) =>
  infiniteQueryOptions({
    queryKey: keys.showList(path, organisation),
    queryFn: ({ pageParam, signal }) => readCards(pageParam, { signal, organisation }),
    initialPageParam: path,
    getNextPageParam: (page) => page.rest,
    staleTime: 0,
  });
