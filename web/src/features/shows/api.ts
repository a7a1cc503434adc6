// What the pages of shows ask of the server.
import { infiniteQueryOptions, queryOptions } from '@tanstack/react-query';
import { send } from '@/lib/api';
import type { components } from '@/lib/api-types';
import { keys } from '@/lib/keys';

type Schemas = components['schemas'];
export type Show = Schemas['Show'];
export type ShowCategory = Schemas['ShowCategory'];
export type ShowSales = Schemas['ShowSales'];
export type SeatPlan = Schemas['SeatPlan'];
export type SeatPreview = Schemas['SeatPreview'];
export type SeatColumns = Schemas['SeatColumns'];
export type AvailabilityUpdate = Schemas['ShowAvailability'];

/** Signing out forgets everything under this key, which includes drafts and takings. */
export const showKey = (...parts: (string | number)[]) => [...keys.shows, ...parts];

export const showQuery = (id: string) =>
  queryOptions({
    queryKey: showKey(id),
    queryFn: async ({ signal }) => (await send<Show>('GET', `/api/shows/${id}`, { signal })).data,
    staleTime: 0,
  });

export const showListQuery = (path: string) =>
  infiniteQueryOptions({
    queryKey: showKey('list', path),
    queryFn: ({ pageParam, signal }) => send<Show[]>('GET', pageParam, { signal }),
    initialPageParam: path,
    getNextPageParam: (page) => page.rest,
    staleTime: 0,
  });

export const planQuery = (show: Show) =>
  queryOptions({
    queryKey: ['plan', show.id, show.status === 'draft' && show.version],
    queryFn: async ({ signal }) => (await send<SeatPlan>('GET', `/api/shows/${show.id}/plan`, { signal })).data,
    enabled: show.seats > 0,
    staleTime: Infinity,
    structuralSharing: false,
  });

/** False for a seated category that the plan does not use. */
export const hasPlaces = (category: ShowCategory): boolean => category.seats !== 0;

export const isSameName = (a: string, b: string): boolean => a.localeCompare(b, 'en', { sensitivity: 'base' }) === 0;
