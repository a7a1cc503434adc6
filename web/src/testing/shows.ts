// A show and its tickets, for component tests.
import type { SeatPlan, Show } from '@/features/shows/api';
import type { Occasion, Pass } from '@/lib/schema';
import { type FakeServer, newId } from './fakeServer';

const facts = {
  title: 'Gala',
  venue: 'Town Hall',
  address: '1 Main Street',
  timeZone: 'Asia/Kolkata',
  startsAt: '2047-06-14T19:30',
  startsAtUtc: '2047-06-14T14:00:00.000Z',
  doorsAt: '2047-06-14T18:45',
  doorsAtUtc: '2047-06-14T13:15:00.000Z',
  endsAt: '2047-06-14T22:30',
  endsAtUtc: '2047-06-14T17:00:00.000Z',
};

export const occasion: Occasion = { id: newId(), when: 'Fri 14 Jun 2047, 19:30 (Asia/Kolkata)', ...facts };

/** Answers `route` ("GET /api/shows") with this body from now on. */
export function answer(server: FakeServer, route: string, body?: unknown, status = 200): void {
  server.routes.set(route, () => ({ status, body }));
}

export function addShow(server: FakeServer, over: Partial<Show> = {}): Show {
  const defaults = { userId: 'ada', version: 1, status: 'on_sale', description: '', organizer: '', hasDefaultEnd: true, soldOut: false, seats: 0, capacity: 9, limitPerBuyer: null };
  const show = { id: newId(), ...facts, ...defaults, categories: [{ name: 'Floor', price: 5, capacity: 9, available: 9 }], ...over } as Show;
  answer(server, `GET /api/shows/${show.id}`, show);
  return show;
}

/** A row of six seats, two in each of Stalls, House and Circle. House is hidden, and 7% tax and a fee of 1.50 are added. */
export function addTaxedShow(server: FakeServer, over: Partial<Show> = {}): Show {
  const pricing = { taxRate: 7, taxIncluded: false, bookingFee: 1.5, feeIncluded: false };
  const show = addShow(server, { ...pricing, seats: 6, categories: [taxed.stalls, taxed.circle], ...over });
  const lines = [0, 1, 2].map((category) => ({ category, x: 20 * category, y: 0, dx: 10, dy: 0, seats: [`${2 * category + 1}`, `${2 * category + 2}`] }));
  const plan: SeatPlan = { firstTicketId: '0'.repeat(24), categories: ['Stalls', 'House', 'Circle'], sections: [''], rows: [{ section: 0, row: 'A', lines }] };
  answer(server, `GET /api/shows/${show.id}/plan`, plan);
  answer(server, `GET /api/shows/${show.id}/availability`, { cursor: 'c', version: show.version, status: show.status, available: 3, categories: [2, 1], free: btoa('\x1f') });
  return show;
}

/** The categories of that show as a member gets them. */
export const taxed = {
  stalls: { name: 'Stalls', price: 30, totalPrice: 33.71, seats: 2, available: 2 },
  circle: { name: 'Circle', price: 20, totalPrice: 23.01, seats: 2, available: 2, index: 2 },
  house: { name: 'House', price: 10, totalPrice: 12.31, seats: 2, available: 2, index: 1, hidden: true },
};

/** Makes this the show's only code. `categories` are those that its holder sees. */
export function addCode(server: FakeServer, show: Show, terms: Partial<Show['code']> & { code: string }, categories: Show['categories']): void {
  const unknown = { status: 400, body: { errors: [{ code: 'unknown_code', message: 'This code is not known' }] } };
  server.routes.set(`POST /api/shows/${show.id}/code`, ({ body }) =>
    (body as { code: string }).code.toUpperCase() === terms.code ? { status: 200, body: { ...show, code: { presale: false, maxTickets: null, ...terms }, categories } } : unknown,
  );
}

export function passOf(over: Partial<Pass> = {}): Pass {
  const { title, venue, when } = occasion;
  return { id: newId(), orderId: newId(), code: 'U1CODE', reference: 'ABCD-2345', status: 'valid', price: 5, title, venue, when, show: occasion, ...over };
}
