// Requests about sales, refunds and payouts.
import { useQuery, type UseQueryResult } from '@tanstack/react-query';
import { command, type Options, send } from '@/lib/api';
import { newKey, once } from '@/lib/intent';
import { keys } from '@/lib/keys';
import { useOwn } from '@/lib/office';
import type { Refund, Sale, Schemas, SellerAccount, SellerTotals } from '@/lib/schema';
import { useSeller } from '@/lib/seller';

// Below the orders' key, which is cleared when the signed-in user changes.
const sales_key = [...keys.orders, 'sales'];
const own = { fresh: true, own: true };
const account_poll_ms = 10_000;
const idle_poll_ms = 15_000;

// The event feed tells only the buyer of refunds and disputes, so these views poll. A refund that awaits cover may wait for days.
const poll_ms = ({ refunds, invoicePending }: Sale, idle_ms: number): number => (invoicePending || refunds.some(({ status, awaitsCover }) => status === 'requested' && !awaitsCover) ? 1_000 : idle_ms);

export function useTotals(): UseQueryResult<SellerTotals> {
  return useOwn<SellerTotals>(sales_key, '/api/seller/totals', () => idle_poll_ms);
}

/** A sale for its seller, or with `bearer` for the operator. `known` is shown until it has been read. */
export function useStaffSale(orderId: string, bearer?: string, known?: Sale, idle_ms = idle_poll_ms): UseQueryResult<Sale> {
  return useQuery({
    queryKey: [...sales_key, bearer ? 'operator' : 'one', orderId],
    queryFn: async ({ signal }) => (await send<Sale>('GET', `/api/orders/${orderId}/payment`, { ...own, ...by(bearer), signal })).data,
    initialData: known,
    gcTime: 0,
    refetchInterval: ({ state }) => state.data !== undefined && poll_ms(state.data, idle_ms),
  });
}

export function usePayoutAccount(enabled: boolean): UseQueryResult<SellerAccount> {
  const { organisation } = useSeller();
  return useQuery({
    queryKey: [...sales_key, 'account', organisation],
    queryFn: async ({ signal }) => (await send<SellerAccount>('GET', '/api/seller/account', { ...own, organisation, signal })).data,
    enabled,
    refetchInterval: ({ state }) => state.data?.status === 'pending' && account_poll_ms,
  });
}

/** The address of the gateway's onboarding form, which leads back to this page. */
export async function startOnboarding(country: string, organisation: string | undefined): Promise<string> {
  const { origin, pathname } = window.location;
  const body = { returnUrl: origin + pathname, ...(country ? { country } : {}) };
  return (await send<{ url: string }>('POST', '/api/seller/onboarding', { body, organisation })).data.url;
}

/** Without `ticketIds`, it is the rest of the sale. */
export type RefundRequest = { relist: boolean; ticketIds?: string[]; amount?: number } | { amount: number; relist?: boolean };

// A request is the operator's with `bearer`, and otherwise the signed-in seller's.
const by = (bearer: string | undefined): Options => (bearer ? { bearer, own: false } : {});

export function refundSale({ orderId, refunds }: Sale, request: RefundRequest, bearer?: string): Promise<Refund> {
  return once<Refund>(`refund:${orderId}:${refunds.length}`, `/api/orders/${orderId}/refunds`, request, by(bearer));
}

export function voidTickets({ orderId }: Sale, ticketIds: string[], reason: string, bearer?: string): Promise<Sale> {
  return once<Sale>(`void:${orderId}`, `/api/orders/${orderId}/void`, { ticketIds, reason }, by(bearer));
}

export function relistTickets({ orderId }: Sale, ticketIds: string[], bearer?: string): Promise<Sale> {
  return once<Sale>(`relist:${orderId}`, `/api/orders/${orderId}/relist`, { ticketIds }, by(bearer));
}

export function refundBasket({ orderId }: Sale, bearer?: string): Promise<Sale> {
  return once<Sale>(`refund-basket:${orderId}`, `/api/baskets/${orderId}/refunds`, {}, by(bearer));
}

export function returnTickets({ orderId }: Sale, form: Schemas['ReturnForm']): Promise<Schemas['Return']> {
  return once(`return:${orderId}`, `/api/orders/${orderId}/returns`, form);
}

/** For a night of a season, it ends all nights. */
export function endReservation(orderId: string): Promise<unknown> {
  return command('DELETE', `/api/orders/${orderId}/hold`, { idempotencyKey: newKey() });
}
