// A venue with one show, for component tests of the box office, codes, audience and invoices.
import { vi } from 'vitest';
import type { Show } from '@/features/shows/api';
import type { Schemas } from '@/lib/office';
import type { Organisation, Role, Sale } from '@/lib/schema';
import { FakeServer, newId } from './fakeServer';
import { openPage } from './openPage';
import { addShow, answer } from './shows';

export const seatId = (index: number): string => `65a1f0000000000000000${(0x100 + index).toString(16)}`;

export interface Venue {
  server: FakeServer;
  theatre: Organisation;
  show: Show;
  open: (path: string) => ReturnType<typeof openPage>;
}

/** The show has one row of four seats. The first is sold, and the second is held. */
export function venueFor(role: Role): Venue {
  // The seat map needs these two, which jsdom lacks. Tests choose seats from its list.
  vi.stubGlobal('ResizeObserver', class { observe = vi.fn(); disconnect = vi.fn(); });
  vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockReturnValue(null);
  const server = new FakeServer();
  const theatre: Organisation = { id: newId(), name: 'Town Theatre', personal: false, approved: true, blocked: false, role };
  server.user = { id: 'ada', email: 'ada@example.com' };
  server.memberships = [theatre];
  const categories = [
    { name: 'Stalls', price: 20, totalPrice: 22, seats: 4, available: 2 },
    { name: 'Press', price: 5, totalPrice: 7, capacity: 3, available: 3, hidden: true },
  ];
  const show = addShow(server, { userId: theatre.id, seats: 4, planTag: 'a', categories });
  const rows = [{ section: 0, row: 'A', lines: [{ category: 0, x: 0, y: 0, dx: 10, dy: 0, seats: ['1', '2', '3', '4'] }] }];
  answer(server, 'GET /api/shows/mine', [show]);
  answer(server, `GET /api/shows/${show.id}/plan`, { firstTicketId: seatId(0), categories: ['Stalls'], sections: ['Floor'], rows });
  answer(server, `GET /api/shows/${show.id}/availability`, { cursor: '1', version: 1, status: 'on_sale', available: 2, categories: [2], free: btoa('\x0c') });
  answer(server, `GET /api/shows/${show.id}/seat-marks`, { held: [seatId(1)], taken: [], seatKinds: [] });
  const open = (path: string): ReturnType<typeof openPage> => openPage(`${path}${path.includes('?') ? '&' : '?'}organisation=${theatre.id}`, server);
  return { server, theatre, show, open };
}

/** A cash sale of the first seat. */
export function addCounterSale({ server, show }: Venue, over: Partial<Sale> = {}): Sale {
  const at = '2026-06-01T12:00:00.000Z';
  const items: Sale['items'] = [{ ticketId: seatId(0), title: 'Gala, row A, seat 1', price: 22, status: 'valid' }];
  const amounts = { total: 22, refunded: 0, disputed: 0, owed: 0, refundable: 22 };
  const sale: Sale = { orderId: newId(), orderNumber: '48213-90571', orderStatus: 'complete', createdAt: at, holdUntil: at, currency: 'usd', test: false, items, showId: show.id, boxOffice: 'cash', payment: null, refunds: [], disputes: [], ...amounts, ...over };
  answer(server, `GET /api/orders/${sale.orderId}/payment`, sale);
  return sale;
}

export function invoiceOf(over: Partial<Schemas['Invoice']> = {}): Schemas['Invoice'] {
  const orderId = newId();
  return { number: 'T-1', kind: 'invoice', orderId, issuedAt: '2026-06-01T23:30:00.000Z', buyerName: '', test: false, taxRate: 7, net: 20.56, tax: 1.44, total: 22, url: `/api/orders/${orderId}/invoices/1/pdf`, ...over };
}

export function refuseNext(server: FakeServer, route: string, error: { message: string; code: string; field?: string }, status = 400): void {
  server.failNext(route, { status, body: { errors: [error] } });
}

export const bodiesOf = (server: FakeServer, route: string): unknown[] => server.requests(route).map(({ body }) => body);
