// Requests about sales, refunds and payouts.
import { type InfiniteData, useInfiniteQuery, type UseInfiniteQueryResult, useQuery, type UseQueryResult } from '@tanstack/react-query';
import { type Answer, send } from '@/lib/api';
import { once } from '@/lib/intent';
import { keys } from '@/lib/keys';
import type { Refund, Sale, SellerAccount, SellerTotals } from '@/lib/schema';

// Below the orders' key, which is cleared when the signed-in user changes.
const sales_key = [...keys.orders, 'sales'];
const own = { fresh: true, own: true };
const account_poll_ms = 10_000;

// The event feed does not carry refunds or disputes, so these views poll.
const poll_ms = (sales: Sale[]): number => (sales.some(({ refunds }) => refunds.some(({ status }) => status === 'requested')) ? 1_000 : 15_000);

export const rowsOf = (list: { pages: Answer<Sale[]>[] } | undefined): Sale[] => list?.pages.flatMap((page) => page.data) ?? [];

export function useSales(pageLimit: number): UseInfiniteQueryResult<InfiniteData<Answer<Sale[]>>> {
  return useInfiniteQuery({
    queryKey: [...sales_key, 'list'],
    queryFn: ({ pageParam, signal }) => send<Sale[]>('GET', pageParam, { ...own, signal }),
    initialPageParam: `/api/seller/sales?limit=${pageLimit}`,
    getNextPageParam: (page) => page.rest,
    staleTime: 0,
    refetchInterval: ({ state }) => poll_ms(rowsOf(state.data)),
  });
}

/** Totals are costly for the server, so they are read again only when one of the `shown` sales changes. */
export function useTotals(shown: Sale[]): UseQueryResult<SellerTotals> {
  return useQuery({
    queryKey: [...sales_key, 'totals', shown.map(({ orderId, net, refunded }) => [orderId, net, refunded])],
    queryFn: async ({ signal }) => (await send<SellerTotals>('GET', '/api/seller/totals', { ...own, signal })).data,
    placeholderData: (previous) => previous,
  });
}

export function useOperatorSale(orderId: string, bearer: string): UseQueryResult<Sale> {
  return useQuery({
    queryKey: [...sales_key, 'operator', orderId],
    queryFn: async ({ signal }) => (await send<Sale>('GET', `/api/orders/${orderId}/payment`, { bearer, fresh: true, signal })).data,
    gcTime: 0,
    refetchInterval: ({ state }) => state.data !== undefined && poll_ms([state.data]),
  });
}

export function usePayoutAccount(enabled: boolean): UseQueryResult<SellerAccount> {
  return useQuery({
    queryKey: [...sales_key, 'account'],
    queryFn: async ({ signal }) => (await send<SellerAccount>('GET', '/api/seller/account', { ...own, signal })).data,
    enabled,
    refetchInterval: ({ state }) => state.data?.status === 'pending' && account_poll_ms,
  });
}

/** The address of the gateway's onboarding form, which leads back to this page. */
export async function startOnboarding(country: string): Promise<string> {
  const { origin, pathname } = window.location;
  const body = { returnUrl: origin + pathname, ...(country ? { country } : {}) };
  return (await send<{ url: string }>('POST', '/api/seller/onboarding', { body })).data.url;
}

/** Refunds `ticketIds`, or else the rest of a sale: as the operator with `bearer`, otherwise as the signed-in seller. */
export function refundSale({ orderId, refunds }: Sale, relist: boolean, bearer?: string, ticketIds?: string[]): Promise<Refund> {
  return once<Refund>(`refund:${orderId}:${refunds.length}`, `/api/orders/${orderId}/refunds`, { relist, ticketIds }, bearer ? { bearer, own: false } : {});
}
