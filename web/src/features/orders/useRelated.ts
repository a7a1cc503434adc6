// Reads the orders and baskets that an order refers to. What the caller cannot open is left out.
import { skipToken, useQueries, useQuery } from '@tanstack/react-query';
import { guestToken } from '@/lib/guest';
import { keys } from '@/lib/keys';
import type { Order, Sale } from '@/lib/schema';
import { useCurrentUser } from '@/lib/session';
import { orderQuery } from './api';
import { readSale } from './useSale';

export function useRelatedOrders(ids: string[]): Order[] {
  const hasAccount = Boolean(useCurrentUser()) && guestToken() === undefined;
  return useQueries({
    queries: ids
      .filter((id) => hasAccount || guestToken(id))
      .map((id) => ({ ...orderQuery(id), refetchInterval: false as const, staleTime: 0 })),
  }).flatMap(({ data }) => data ?? []);
}

/** A guest opens a basket with the token of its first order, which the browser keeps on paying. */
export function useRelatedBasket(basketId: string | undefined, order: Order): Sale | undefined {
  const own = guestToken(order.id);
  return useQuery({
    queryKey: [...keys.order(basketId ?? ''), 'related'],
    queryFn: basketId
      ? ({ signal }) => readSale(basketId, own && (guestToken(basketId) ?? own), signal)
      : skipToken,
    staleTime: 0,
  }).data;
}
