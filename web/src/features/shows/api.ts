// What the pages of shows ask of the server.
import { queryOptions } from '@tanstack/react-query';
import { send } from '@/lib/api';
import type { components } from '@/lib/api-types';
import { keys } from '@/lib/keys';

type Schemas = components['schemas'];
export type Show = Schemas['Show'];
export type ShowCategory = Schemas['ShowCategory'];
export type ShowSales = Schemas['ShowSales'];
export type Resale = Schemas['ShowResale'];
export type SeatPlan = Schemas['SeatPlan'];
export type PlanArea = Schemas['PlanArea'];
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
    queryKey: keys.show(id),
    queryFn: async ({ signal }) => (await send<Show>('GET', `/api/shows/${id}`, { signal })).data,
    staleTime: 0,
  });

export const productionKey = keys.production;

export const isProduction = (staged: Staged): staged is OwnProduction => 'dates' in staged;
export const pathOf = (staged: Staged): string => `/api/${isProduction(staged) ? 'productions' : 'shows'}/${staged.id}`;
export const keyOf = (staged: Staged) => (isProduction(staged) ? productionKey(staged.id) : showKey(staged.id));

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
