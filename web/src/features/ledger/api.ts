// Requests about balances, statements and the operator's decisions.
import { type InfiniteData, useInfiniteQuery, type UseInfiniteQueryResult, useQuery, type UseQueryResult } from '@tanstack/react-query';
import { type Answer, command, type Options, send, sendForAll } from '@/lib/api';
import { once } from '@/lib/intent';
import { keys } from '@/lib/keys';
import type { Debt, LedgerPayment, StrandedTicket } from '@/lib/schema';
import { useSeller } from '@/lib/seller';

// Below the orders' key, so that a refund or a change of user refreshes it.
const ledger_key = [...keys.orders, 'ledger'];
const poll_ms = 15_000;
const orders_per_page = 10;

const by = (bearer?: string): Options => (bearer ? { bearer, own: false, fresh: true } : { own: true, fresh: true });

/** Polls `path`: as the operator with `bearer`, otherwise for the chosen organisation. */
export function usePolled<T>(path: string, bearer?: string): UseQueryResult<T> {
  const seller = useSeller();
  const organisation = bearer ? undefined : seller.organisation;
  return useQuery({
    queryKey: [...ledger_key, path, organisation],
    queryFn: async ({ signal }) => (await send<T>('GET', path, { ...by(bearer), organisation, signal })).data,
    gcTime: 0,
    refetchInterval: poll_ms,
  });
}

export type PaymentPages<Row> = UseInfiniteQueryResult<InfiniteData<Answer<Row[]>>>;

export function usePayments<Row>(list: 'debts' | 'disputes' | 'held' | 'stranded', bearer: string): PaymentPages<Row> {
  return useInfiniteQuery({
    queryKey: [...ledger_key, list],
    queryFn: ({ pageParam, signal }) => send<Row[]>('GET', pageParam, { ...by(bearer), signal }),
    initialPageParam: `/api/admin/ledger/${list}?limit=${orders_per_page}`,
    getNextPageParam: (page) => page.rest,
    gcTime: 0,
    refetchInterval: poll_ms,
  });
}

export const rowsOf = <Row>({ data }: PaymentPages<Row>): Row[] => data?.pages.flatMap((page) => page.data) ?? [];

export async function dashboardAddress(organisation: string | undefined): Promise<string> {
  return (await send<{ url: string }>('POST', '/api/seller/dashboard', { organisation })).data.url;
}

export const runPayouts = (bearer: string): Promise<void> => command('POST', '/api/admin/payouts', by(bearer));

export function refundStranded({ orderId, ticketId }: StrandedTicket, bearer: string): Promise<unknown> {
  return once(`stranded:${orderId}:${ticketId}`, `/api/orders/${orderId}/refunds`, { ticketIds: [ticketId] }, by(bearer));
}

/** The gateway has the refund or is being asked for it, so paying in another way would pay twice. */
export const isUnderWay = ({ awaitsCover, refundStatus }: Debt): boolean => !awaitsCover && (refundStatus === 'requested' || refundStatus === 'pending');

/** During a dispute, the bank may pay the buyer too. */
export const isPayable = (debt: Debt): boolean => debt.owed > 0 && !isUnderWay(debt) && !debt.disputeOpen;

/** `record` notes a payment that was made in another way. The others are the API's instructions. */
export type Decision = 'pay' | 'record' | 'accept' | 'release';

interface Decided {
  decision: Decision;
  payment: LedgerPayment;
  isForShow: boolean;
  reason: string;
}

interface Outcome {
  /** The number of orders that the decision was applied to. */
  count: number;
  /** The orders that owe money, but cannot be recorded as paid now. */
  skipped: string[];
}

/** It can be repeated after a failure. */
export async function decide({ decision, payment, isForShow, reason }: Decided, bearer: string): Promise<Outcome> {
  const post = <T>(path: string, body: object): Promise<T> => once<T>(`${decision}:${path}`, `/api/admin/${path}`, body, by(bearer));
  if (decision === 'record') {
    const all = isForShow ? await sendForAll<Debt>('/api/admin/ledger/debts', by(bearer)) : [];
    const ofShow = all.filter((debt) => debt.showId === payment.showId && debt.owed > 0);
    const debts = isForShow ? ofShow.filter(isPayable) : [payment];
    for (const { paymentId, orderId } of debts) await post(`payments/${paymentId}/settle`, { orderId, verdict: 'refunded', note: reason });
    return { count: debts.length, skipped: ofShow.filter((debt) => !isPayable(debt)).map(({ orderId }) => orderId) };
  }
  const body = { instruction: decision, reason };
  if (isForShow) return { count: (await post<{ changed: number }>(`shows/${payment.showId}/instructions`, body)).changed, skipped: [] };
  await post(`orders/${payment.orderId}/instructions`, body);
  return { count: 1, skipped: [] };
}
