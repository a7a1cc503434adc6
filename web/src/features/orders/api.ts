// What the orders feature asks of the server.
import { queryOptions } from '@tanstack/react-query';
import { command, isStale, send, sendForAll } from '@/lib/api';
import { learnFromDeadline, serverNow } from '@/lib/clock';
import { guestToken } from '@/lib/guest';
import { once, pendingBody } from '@/lib/intent';
import { keys } from '@/lib/keys';
import type { Order, OrderHistoryEntry, Payment, Ticket } from '@/lib/schema';

function learned(order: Order): Order {
  learnFromDeadline(order.expiresAt, order.expiresInMs);
  return order;
}

export function orderQuery(id: string) {
  return queryOptions({
    queryKey: keys.order(id),
    queryFn: async ({ signal }) =>
      learned((await send<Order>('GET', `/api/orders/${id}`, { signal, fresh: true, own: true, bearer: guestToken(id) })).data),
    refetchInterval: ({ state }) => refetch_ms(state.data),
    refetchOnWindowFocus: 'always', // the feed does not tell when the seller moves the buyer to other seats
  });
}

let charging = { of: '', since: 0 };

// The feed tells when an order ends. It does not tell when a charge begins or is declined, and it
// may be away at the deadline: then the page asks.
function refetch_ms(order: Order | undefined): number | false {
  if (order?.status === 'awaiting:payment') {
    // In a rush thousands wait for minutes: the longer, the less often they ask.
    if (charging.of !== payment(order)) charging = { of: payment(order), since: Date.now() };
    return Math.min(10_000, Math.max(1_000, (Date.now() - charging.since) / 2));
  }
  if (order?.status === 'created') {
    const left = Date.parse(order.expiresAt) - serverNow();
    return Math.min(15_000, Math.max(1_000, left + 200));
  }
  // The feed skips the steps of a refund that move no money.
  return order?.status === 'complete' && (order.refundStatus === 'requested' ? 3_000 : 30_000);
}

export function orderHistoryQuery(id: string, version: number | undefined) {
  return queryOptions({
    queryKey: [...keys.orderHistory(id), version],
    queryFn: ({ signal }) => sendForAll<OrderHistoryEntry>(`/api/orders/${id}/history`, { signal, own: true }),
    enabled: version !== undefined,
    placeholderData: (previous) => previous,
    staleTime: Infinity, // versions never change
  });
}

/** All one's orders, newest first. The server lists them in order of creation. */
export const myOrdersQuery = queryOptions({
  queryKey: keys.myOrders,
  queryFn: async ({ signal }) => (await sendForAll<Order>('/api/orders', { signal, fresh: true, own: true })).map(learned).reverse(),
});

// What is wanted is wanted of a ticket or an order as it is seen. When the first try was carried out
// its version is another, and wanting it again is a new intent.

export async function placeOrder({ id, version }: Ticket): Promise<Order> {
  return learned(await once<Order>(`buy:${id}:${version}`, '/api/orders', { ticketId: id }));
}

const payment = ({ id, version }: Order) => `pay:${id}:${version}`;

/** `card` is a payment method (pm_...), a confirmation token or a card token. */
export const cardField = (card: string): Record<string, string> => ({ [card.startsWith('pm_') ? 'paymentMethod' : 'token']: card });

export function payOrder(order: Order, card: string, termsVersion?: string): Promise<Payment> {
  return once<Payment>(payment(order), '/api/payments', { ...cardField(card), orderId: order.id, termsVersion });
}

/** The card whose payment had no definite answer when the page was left. */
export function lastToken(order: Order): string | undefined {
  const body = pendingBody<{ token?: string; paymentMethod?: string }>(payment(order));
  return body?.paymentMethod ?? body?.token;
}

/** Cancels what the person has seen. When it has changed since, looks again: it may be over. */
export async function cancelOrder(seen: Order, isRetry = false): Promise<void> {
  try {
    await command<undefined>('DELETE', `/api/orders/${seen.id}`, { ifMatch: seen.version, bearer: guestToken(seen.id) });
  } catch (error) {
    if (!isStale(error)) throw error;
    const { data: order } = await send<Order>('GET', `/api/orders/${seen.id}`, { fresh: true, own: true, bearer: guestToken(seen.id) });
    // Ended meanwhile: the page shows how. Otherwise (a card was declined) it is still wanted.
    if (order.status !== 'created') return;
    // After a restore the same version has a new ETag, which the 412 has supplied.
    const isSameVersion = order.version === seen.version;
    if (isSameVersion && isRetry) throw error;
    await cancelOrder(order, isSameVersion);
  }
}
