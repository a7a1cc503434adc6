import { orderTexts } from '@/lib/orderTexts';
import type { Order, Pass } from '@/lib/schema';

export const totalOf = (order: Order): number => order.total ?? order.ticket.price;

/** The order was paid, and all its tickets have been refunded or resold since. */
export const hasNoTicketLeft = ({ ticketStatus, tickets = [] }: Order): boolean =>
  ticketStatus !== undefined && !tickets.some(({ status }) => status === 'valid');

/** An order does not record transfers, and learns of a resale later than its ticket. */
export function handoverOf(passes: Pass[]): { title: string; body: string } | null {
  const gone = passes.filter(({ status }) => status === 'transferred' || status === 'resold');
  if (gone.length === 0) return null;
  const kept = passes.filter(({ status }) => status !== 'void').length - gone.length;
  if (kept > 0) return { title: orderTexts.seats.kept(kept, passes.length), body: orderTexts.order.paidBody };
  return gone.every(({ status }) => status === 'resold') ? orderTexts.seats.resold : orderTexts.seats.passedOn;
}

export function lossOf({ showCancelled, ticketStatus }: Order): { title: string; body: string } {
  if (showCancelled) return orderTexts.seats.showCancelled;
  return ticketStatus === 'resold' ? orderTexts.seats.resold : { title: orderTexts.order.returned, body: orderTexts.order.returnedBody };
}
