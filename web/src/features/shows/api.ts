// What the pages of shows ask of the server.
import { infiniteQueryOptions, queryOptions } from '@tanstack/react-query';
import { type Answer, type Options, send } from '@/lib/api';
import type { components } from '@/lib/api-types';
import { keys } from '@/lib/keys';
import { cardsOf } from './cards';

type Schemas = components['schemas'];
export type Show = Schemas['Show'];
export type ShowCategory = Schemas['ShowCategory'];
export type ShowSales = Schemas['ShowSales'];
export type SeatPlan = Schemas['SeatPlan'];
export type SeatPreview = Schemas['SeatPreview'];
export type SeatColumns = Schemas['SeatColumns'];
export type AvailabilityUpdate = Schemas['ShowAvailability'];
export type SeatKind = Schemas['SeatKind'];
export type SeatKindRun = Schemas['SeatKindRun'];
export type SeatMarks = Schemas['SeatMarks'];
export type Production = Schemas['Production'];
export type ProductionDate = Schemas['ProductionDate'];
/** As its members see it. */
export type OwnProduction = Production & Pick<Show, 'seats' | 'categories'>;
/** What has details, categories and a seating plan. */
export type Staged = Show | OwnProduction;

/** Signing out forgets everything under this key, which includes drafts and takings. */
export const showKey = (...parts: (string | number)[]) => [...keys.shows, ...parts];

export const showQuery = (id: string) =>
  queryOptions({
    queryKey: showKey(id),
    queryFn: async ({ signal }) => (await send<Show>('GET', `/api/shows/${id}`, { signal })).data,
    staleTime: 0,
  });

export const productionKey = (id: string) => showKey('production', id);

export const isProduction = (staged: Staged): staged is OwnProduction => 'dates' in staged;
export const pathOf = (staged: Staged): string => `/api/${isProduction(staged) ? 'productions' : 'shows'}/${staged.id}`;
export const keyOf = (staged: Staged) => (isProduction(staged) ? productionKey(staged.id) : showKey(staged.id));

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
    queryKey: showKey('list', path, organisation ?? ''),
    queryFn: ({ pageParam, signal }) => readCards(pageParam, { signal, organisation }),
    initialPageParam: path,
    getNextPageParam: (page) => page.rest,
    staleTime: 0,
  });

/** Browsers keep a published plan for an hour. The tag changes with it, as when a category is renamed. */
export const planQuery = (staged: Staged) =>
  queryOptions({
    queryKey: ['plan', pathOf(staged), staged.planTag],
    queryFn: async ({ signal }) => (await send<SeatPlan>('GET', `${pathOf(staged)}/plan?_v=${staged.planTag ?? ''}`, { signal })).data,
    enabled: staged.seats > 0,
    staleTime: Infinity,
    structuralSharing: false,
  });

/** False for a seated category that the plan does not use. */
export const hasPlaces = (category: ShowCategory): boolean => category.seats !== 0;

export const isSameName = (a: string, b: string): boolean => a.localeCompare(b, 'en', { sensitivity: 'base' }) === 0;
