import { t } from '@lingui/core/macro';
import type { Order, OrderHistoryEntry, Sale, Schemas } from '@/lib/schema';
import { seatText } from '@/lib/seat';
import type { Declined } from './DeclineNotice';

const hour_ms = 3_600_000;

export const totalOf = (order: Order): number => order.total ?? order.ticket.price;

export const isFree = (order: Order): boolean => totalOf(order) === 0;

export const isBasket = ({ tickets, giftCard, showId }: Order): boolean => tickets?.length === 0 && !giftCard && !showId;

export const isUnpaid = ({ status }: Order): boolean => status === 'created' || status === 'awaiting:payment';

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

export const lastAttempt = (history: OrderHistoryEntry[]): OrderHistoryEntry | undefined => history.findLast(({ event }) => event === 'payment_started' || event === 'payment_declined');

export function lastDecline(history: OrderHistoryEntry[]): Declined | null {
  const last = lastAttempt(history);
  return last?.event === 'payment_declined' && last.reason ? { reason: last.reason, code: last.code } : null;
}

/** Whether a deadline of so many hours before the show's start still lies ahead. Without hours, it never does. */
export const isBefore = ({ startsAtUtc, status }: Schemas['Show'], hours: number | undefined, now: number): boolean =>
  hours !== undefined && status !== 'cancelled' && now < Date.parse(startsAtUtc) - hours * hour_ms;

/** A name for each of these tickets of the order. One without a seat is named by its position. */
export const placeNames = ({ tickets = [] }: Order, ticketIds: string[]): string[] =>
  ticketIds.map((id) => {
    const position = tickets.findIndex((each) => each.id === id);
    const ticket = tickets[position];
    return ticket?.seat ? seatText(ticket) : t`Ticket ${{ number: position + 1 }}: ${{ label: ticket?.category ?? '' }}`;
  });

/** A season goes back through a basket too. Tickets whose whole value was refunded count as returned, not as exchanged. */
export const exchangesOf = (sale: Sale | undefined): Schemas['Contribution'][] =>
  sale?.contributions?.filter(({ pending, amount, returned }) => !pending && (returned === 0 || returned < amount)) ?? [];

export const wasExchanged = (sale: Sale | undefined, ticketId: string): boolean => exchangesOf(sale).some(({ ticketIds }) => ticketIds.includes(ticketId));

export const isAllExchanged = (sale: Sale | undefined, { tickets = [] }: Order): boolean => tickets.length > 0 && tickets.every(({ id }) => wasExchanged(sale, id));
