// What a seller offers besides single tickets, and where a buyer finds it.
import { queryOptions, skipToken, useQuery } from '@tanstack/react-query';
import { send } from './api';
import { keys } from './keys';
import type { Schemas } from './schema';

export type SellerOffers = Schemas['SellerOffers'];

const offers_fresh_ms = 300_000;

export const seasonPath = ({ sellerId, id }: { sellerId: string; id: string }): string =>
  `/sellers/${sellerId}/seasons/${id}`;

export const giftCardsPath = (sellerId: string): string => `/sellers/${sellerId}/gift-cards`;

export const offersQuery = (sellerId: string | undefined) =>
  queryOptions({
    queryKey: [...keys.shows, 'offers', sellerId],
    queryFn: sellerId
      ? async ({ signal }) =>
          (await send<SellerOffers>('GET', `/api/sellers/${sellerId}/offers`, { signal })).data
      : skipToken,
    staleTime: offers_fresh_ms,
  });

export const showFactsQuery = (showId: string | undefined) =>
  queryOptions({
    queryKey: keys.show(showId ?? ''),
    queryFn: showId
      ? async ({ signal }) =>
          (await send<Schemas['Show']>('GET', `/api/shows/${showId}`, { signal })).data
      : skipToken,
  });

/** The show of an order or a ticket. It is read once, for facts that rarely change. */
export const useShowOf = (showId: string | undefined): Schemas['Show'] | undefined =>
  useQuery({ ...showFactsQuery(showId), staleTime: Infinity }).data;

export const useOffersOf = (showId: string | undefined): SellerOffers | undefined =>
  useQuery(offersQuery(useShowOf(showId)?.userId)).data;
