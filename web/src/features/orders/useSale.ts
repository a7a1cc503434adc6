import { queryOptions, skipToken, useQuery } from '@tanstack/react-query';
import { send } from '@/lib/api';
import { guestToken, keepGuestToken } from '@/lib/guest';
import { keys } from '@/lib/keys';
import type { Order, Sale } from '@/lib/schema';

const invoice_poll_ms = 1_000;
const invoice_polls_max = 20; // a later invoice comes with the order's next version
const basket_poll_ms = 2_000; // a basket can ask for a challenge or be declined without a change to its orders

export async function readSale(id: string, bearer: string | undefined, signal: AbortSignal): Promise<Sale> {
  const { data: sale } = await send<Sale>('GET', `/api/orders/${id}/payment`, { signal, fresh: true, own: true, bearer });
  // A guest's link to one night of a season opens them all.
  const { orderIds = [], tokens = [] } = sale.season ?? {};
  for (const [night, orderId] of orderIds.entries()) if (tokens[night]) keepGuestToken(orderId, tokens[night]);
  return sale;
}

export const saleQuery = ({ id, version }: Order) =>
  queryOptions({ queryKey: [...keys.order(id), 'payment', version], queryFn: ({ signal }) => readSale(id, guestToken(id), signal) });

/** The payment of the buyer's own order. It is read again whenever the order's version changes. */
export function useSale(order: Order, enabled = true): Sale | undefined {
  return useQuery({
    ...saleQuery(order),
    enabled,
    placeholderData: (previous) => previous,
    refetchInterval: ({ state }) => state.data?.invoicePending === true && state.dataUpdateCount < invoice_polls_max && invoice_poll_ms,
  }).data;
}

/** The payment of a basket, which is read with the rights to its first order. */
export function useBasketSale(basketId: string | undefined, first: Order): Sale | undefined {
  return useQuery({
    queryKey: [...keys.order(basketId ?? ''), 'payment', first.status],
    queryFn: basketId ? ({ signal }) => readSale(basketId, guestToken(first.id), signal) : skipToken,
    staleTime: 0,
    refetchInterval: ({ state }) => first.status === 'awaiting:payment' && state.data?.payment?.status !== 'requires_action' && !state.error && basket_poll_ms,
  }).data;
}

/** The season of an order. An order without one costs no request. */
export function useSeasonOf(order: Order): Sale['season'] {
  return useSale(order, order.seasonId !== undefined)?.season;
}
