import { t } from '@lingui/core/macro';
import type { Order, OrderHistoryEntry } from '@/lib/schema';

export const totalOf = (order: Order): number => order.total ?? order.ticket.price;

export const isFree = (order: Order): boolean => totalOf(order) === 0;

/** The order was paid, and all its tickets have been refunded or resold since. */
export const hasNoTicketLeft = ({ ticketStatus, tickets = [] }: Order): boolean =>
  ticketStatus !== undefined && !tickets.some(({ status }) => status === 'valid');

export function lossOf({ showCancelled, ticketStatus, tickets = [] }: Order): { title: string; body: string } {
  if (showCancelled) return { title: t`The show is cancelled`, body: t`Anything you paid goes back to you.` };
  const isAllResold = ticketStatus === 'resold' && tickets.every(({ status }) => status === 'resold');
  if (isAllResold) return { title: t`Resold`, body: t`Your code is no longer valid.` };
  return tickets.length > 1
    ? { title: t`These tickets are no longer valid`, body: t`They were given back, resold, refunded, charged back or voided.` }
    : { title: t`This ticket is no longer valid`, body: t`It was given back, refunded, charged back or voided.` };
}

/** Then the show has no page. Only a takedown leaves a show without a venue. */
export const isShowTakenDown = ({ show }: Order): boolean => show?.venue === '';

/** A restore lost the order, and only its payment was found again. */
export const wasLost = (history: OrderHistoryEntry[]): boolean => history[0]?.event === 'payment_adopted';
