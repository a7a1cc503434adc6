import { orderTexts } from '@/lib/orderTexts';
import type { Order } from '@/lib/schema';

export const totalOf = (order: Order): number => order.total ?? order.ticket.price;

/** The order was paid, and all its tickets have been refunded or resold since. */
export const hasNoTicketLeft = ({ ticketStatus, tickets = [] }: Order): boolean =>
  ticketStatus !== undefined && !tickets.some(({ status }) => status === 'valid');

export function lossOf({ showCancelled, ticketStatus }: Order): { title: string; body: string } {
  if (showCancelled) return orderTexts.seats.showCancelled;
  return ticketStatus === 'resold' ? orderTexts.seats.resold : { title: orderTexts.order.returned, body: orderTexts.order.returnedBody };
}

/** Then the show has no page. Only a takedown leaves a show without a venue. */
export const isShowTakenDown = ({ show }: Order): boolean => show?.venue === '';
