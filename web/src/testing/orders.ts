// The staff's table and page of orders, for component tests.
import type { Found } from '@/app/pages/organiser/orders/desk';
import type { Sale, Schemas } from '@/lib/schema';
import type { FakeServer } from './fakeServer';
import { answer } from './shows';

export function foundOf(sale: Sale, over: Partial<Found> = {}): Found {
  const { orderId, orderNumber, orderStatus, createdAt, showId, show, total, boxOffice } = sale;
  const buyer = { id: 'kim', name: sale.contact?.name ?? '', email: '' };
  const title = sale.items[0]?.title ?? '';
  return {
    orderId,
    orderNumber,
    orderStatus,
    standing: 'paid',
    createdAt,
    title,
    buyer,
    resale: false,
    showId,
    show,
    total,
    boxOffice,
    ...over,
  };
}

/** Serves the sale as it is at each request, and gives the address of its page. */
export function serveOrder(
  server: FakeServer,
  sale: Sale,
  over: Partial<Schemas['OrderPeople']> = {},
): string {
  answer(server, `GET /api/orders/${sale.orderId}/payment`, sale);
  answer(server, `GET /api/orders/${sale.orderId}/mail`, { mail: [] });
  answer(server, `GET /api/orders/${sale.orderId}/people`, {
    order: foundOf(sale),
    sellerId: 'ada',
    holders: [],
    ...over,
  });
  return `/office/orders/${sale.orderId}`;
}
