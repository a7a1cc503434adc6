// What is left to refund or void of a sale. The server decides; this only predicts it for the forms.
import type { Refund, Sale } from '@/lib/schema';

export type Item = Sale['items'][number];

const sumOf = (refunds: Refund[]): number => refunds.reduce((sum, { amount }) => sum + amount, 0);
const standingRefunds = ({ refunds }: Sale): Refund[] => refunds.filter(({ status }) => status !== 'failed');

export const isValid = ({ status }: Item): boolean => status === 'valid';

export const isDisputed = ({ disputes }: Sale): boolean => disputes.some(({ status }) => status === 'open' || status === 'lost');

export const isNotCovered = (refund: Refund | undefined): boolean => refund?.status === 'failed' && refund.reason === 'not_covered';

export const extrasOf = (sale: Sale): Item[] => (sale.extras ?? []).map(({ id, name, price, status }): Item => ({ ticketId: id, title: name, price, status }));

/** The tickets and extras that are valid, or void without a refund, and that no refund names. */
export function unrefundedTickets(sale: Sale): Item[] {
  const named = standingRefunds(sale).flatMap(({ ticketIds, extraIds = [] }) => [...ticketIds, ...extraIds]);
  return [...sale.items, ...extrasOf(sale)].filter((item) => (isValid(item) || item.voidReason !== undefined) && !named.includes(item.ticketId));
}

/** A refund of tickets also pays what is owed and not under way. */
export function refundOf(sale: Sale, tickets: Item[], decimals: number): number {
  const standing = standingRefunds(sale);
  const unsent = Math.max(0, sale.owed - sumOf(standing.filter(({ status }) => status !== 'succeeded')));
  const wanted = tickets.reduce((sum, { price }) => sum + price, unsent);
  return Number(Math.min(wanted, sale.total - sumOf(standing)).toFixed(decimals));
}

/** Once an amount without tickets has gone back, the refund that returns the rest ends every ticket. */
export function endsAllTickets(sale: Sale, amount: number, decimals: number): boolean {
  return sale.endsWithLastRefund === true && Number((sumOf(standingRefunds(sale)) + amount).toFixed(decimals)) >= sale.total;
}

/** The shop sends no money for the box office, so staff pay this back themselves. */
export const isOwedAtCounter = ({ boxOffice, payLater, owed }: Sale): boolean => (boxOffice !== undefined || Boolean(payLater?.receipts.length)) && owed > 0;

/** Whether staff can pay the debt without refunding the rest of the sale. */
export const takesPayback = ({ payLater, basket, contributions = [] }: Sale): boolean => payLater !== undefined || basket !== undefined || contributions.length > 0;
