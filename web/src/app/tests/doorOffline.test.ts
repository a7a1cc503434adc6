// What a scanner decides from its saved list, and when that list ends.
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Door, type Scan } from '@/features/admission/door';
import { day_ms } from '@/lib/format';
import { loadOrganiserMessages } from '@/lib/language';
import { FakeServer, newId } from '@/testing/fakeServer';
import { addShow, answer } from '@/testing/shows';

const link = 'door_first_link';
const ticket = { id: newId(), title: 'Gala', status: 'valid', orderId: newId(), codeId: newId() };
const saved = new Map<string, Response>();
let server: FakeServer;
let showId: string;

beforeEach(async () => {
  await loadOrganiserMessages();
  server = new FakeServer();
  showId = addShow(server).id;
  answer(server, 'GET /api/ticket-keys', { keys: [] });
  answer(server, `GET /api/door/lists/${showId}/names`, [
    { orderId: ticket.orderId, orderNumber: '12345-67890', name: 'Ann Buyer' },
  ]);
  saved.clear();
  const cache = {
    keys: () => Promise.resolve([...saved.keys()]),
    match: (key: string) => Promise.resolve(saved.get(key)?.clone()),
    put: (key: string, value: Response) => Promise.resolve(saved.set(key, value)),
    delete: (key: string) => Promise.resolve(saved.delete(key)),
  };
  vi.stubGlobal('caches', { open: () => Promise.resolve(cache) });
});
afterEach(() => vi.useRealTimers());

async function loaded(over: object = {}): Promise<Door> {
  answer(server, `GET /api/door/lists/${showId}`, [{ ...ticket, ...over }]);
  const door = new Door(showId, link);
  await door.sync();
  return door;
}

function scanOffline(door: Door): Promise<Scan> {
  answer(server, 'POST /api/check-ins', {}, 503);
  return door.check({ ticketId: ticket.id, codeId: ticket.codeId }, 'North');
}

const inDays = (days: number): string => new Date(Date.now() + days * day_ms).toISOString();

test.each<[string, object, object]>([
  ['for now', { entry: { from: inDays(-1), until: inDays(1) } }, { state: 'queued' }],
  ['for later', { entry: { from: inDays(60), until: inDays(61) } }, { isUntimely: true }],
  ['for earlier', { entry: { from: inDays(-2), until: inDays(-1) } }, { isUntimely: true }],
  ['of a test', { status: 'void', test: true }, { state: 'refused', isUncertain: false }],
])('after a reload without a connection, a ticket %s', async (_name, over, verdict) => {
  await loaded(over);
  expect(await scanOffline(new Door(showId, link))).toMatchObject(verdict);
});

test('a refused link loses its list, and admits nobody offline or after a reload', async () => {
  const [door, otherTab] = [await loaded(), await loaded()];
  answer(server, 'POST /api/check-ins', { errors: [{ message: 'Revoked' }] }, 401);
  await door.check({ ticketId: ticket.id }, 'North');
  await expect.poll(() => saved.size).toBe(0);
  for (const each of [door, otherTab, new Door(showId, link)]) {
    const scan = await scanOffline(each);
    expect([scan.state, each.admitAnyway(scan).state]).toEqual(['refused', 'refused']);
    expect(await each.lookUp('Ann')).toEqual([]);
  }
});

test('a list does not open with another link, whose refusal leaves it alone', async () => {
  await loaded();
  const stranger = new Door(showId, 'door_made_up');
  expect((await scanOffline(stranger)).state).toBe('refused');
  answer(server, `GET /api/door/lists/${showId}`, { errors: [{ message: 'Revoked' }] }, 401);
  await stranger.sync();
  expect((await scanOffline(new Door(showId, link))).state).toBe('queued');
});

test('a list ends three days after it was loaded', async () => {
  const door = await loaded();
  vi.setSystemTime(Date.now() + 3 * day_ms + 1_000);
  expect((await scanOffline(door)).state).toBe('refused');
  await expect.poll(() => saved.size).toBe(0);
});

test('the name of its buyer does not find a ticket that was given away', async () => {
  expect(await (await loaded()).lookUp('Ann')).toHaveLength(1);
  const door = await loaded({ transferred: true });
  expect([await door.lookUp('Ann'), door.holderOf(ticket.id)]).toEqual([[], 'Gift']);
});
