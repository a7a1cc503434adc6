// A show and its tickets, for component tests.
import type { Show } from '@/features/shows/api';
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

export function passOf(over: Partial<Pass> = {}): Pass {
  const { title, venue, when } = occasion;
  return { id: newId(), orderId: newId(), code: 'U1CODE', reference: 'ABCD-2345', status: 'valid', price: 5, title, venue, when, show: occasion, ...over };
}
