// Working for an organisation: which requests name it, and what is kept apart.
import { screen } from '@testing-library/react';
import { beforeEach, expect, test } from 'vitest';
import { Door } from '@/features/admission/door';
import { keyFor, once } from '@/lib/intent';
import { loadOrganiserMessages } from '@/lib/language';
import type { Organisation } from '@/lib/schema';
import { FakeServer, newId } from '@/testing/fakeServer';
import { openPage } from '@/testing/openPage';
import { answer } from '@/testing/shows';

const theatre: Organisation = { id: newId(), name: 'Town Theatre', personal: false, approved: true, blocked: false, role: 'box_office' };
let server: FakeServer;

beforeEach(() => {
  server = new FakeServer();
  server.user = { id: 'ada', email: 'ada@example.com' };
  server.memberships = [theatre];
});

const named = (request: string): (string | null)[] => server.requests(request).map(({ headers }) => headers.get('Usher-Organisation'));

test('a link chooses the organisation, which only a seller’s requests name, and a switch shows nothing of it', async () => {
  const [ours, mine] = [server.addTicket({ title: 'Gala box', userId: theatre.id }), server.addTicket({ title: 'Spare seat', userId: 'ada' })];
  server.routes.set('GET /api/tickets/mine', ({ headers }) => ({ status: 200, body: [headers.has('Usher-Organisation') ? ours : mine] }));
  const first = openPage(`/selling?organisation=${theatre.id}`, server);
  await screen.findByRole('link', { name: 'Paper trail: Gala box' });
  expect(screen.queryByRole('button', { name: /^Withdraw/ })).toBeNull();
  expect(named('GET /api/tickets/mine')).toEqual([theatre.id]);
  await first.user.click(screen.getByRole('link', { name: 'Paper trail: Gala box' }));
  await first.user.click(await screen.findByRole('button', { name: /^Buy for/ }));
  await expect.poll(() => named('POST /api/orders')).toEqual([null]);
  first.unmount();

  sessionStorage.clear(); // a new tab
  const { user } = openPage('/selling', server);
  await screen.findByText('Gala box');
  await user.selectOptions(screen.getByLabelText('Working for'), await screen.findByRole('option', { name: 'Myself' }));
  await screen.findByRole('button', { name: 'Withdraw: Spare seat' });
  expect(screen.queryByText('Gala box')).toBeNull();
});

test('an unanswered request does not lend its idempotency key to another organisation', async () => {
  const listing = { title: 'Box', price: '5' };
  const pending = keyFor('sell', listing);
  await once('sell', '/api/tickets', listing, { organisation: theatre.id });
  await once('sell', '/api/tickets', listing);
  expect(server.requests('POST /api/tickets').map(({ headers }) => headers.get('Idempotency-Key') === pending)).toEqual([false, true]);
});

test('a scan is sent for the organisation, and keeps waiting while the member is locked out', async () => {
  await loadOrganiserMessages();
  answer(server, 'POST /api/check-ins', { errors: [{ message: 'Forbidden', code: 'role_forbids' }] }, 403);
  const door = new Door(undefined, undefined, theatre.id);
  door.admitAnyway({ scanId: newId(), ticketId: newId(), at: 0, device: 'Gate', state: 'refused' });
  await door.sync();
  expect([named('POST /api/check-ins'), named('GET /api/door/lists')]).toEqual([[theatre.id], [theatre.id]]);
  expect(door.scans.map(({ state }) => state)).toEqual(['queued']);
  expect(new Door(undefined, undefined).scans).toEqual([]);
});

test.each([
  ['/selling', 'GET /api/tickets/mine'],
  ['/organisation', `GET /api/organisations/${theatre.id}`],
])('%s tells a member of the missing second factor once, and shows no failure', async (path, refused) => {
  server.memberships = [{ ...theatre, role: 'owner', requiresSecondFactor: true }];
  answer(server, 'GET /api/users/me', { ...server.user, secondFactor: false });
  answer(server, refused, { errors: [{ message: 'Set one up', code: 'second_factor_missing' }] }, 403);
  openPage(`${path}?organisation=${theatre.id}`, server);
  await screen.findByRole('link', { name: 'Set up your own second factor' });
  await screen.findByRole('heading', { level: 1, name: path === '/selling' ? 'This organisation requires a second factor' : 'Town Theatre' });
  expect(screen.queryByRole('alert')).toBeNull();
  expect(screen.queryByRole('button', { name: 'Save the name' })).toBeNull();
});

test('the log links an entry to what it is about', async () => {
  const team = { ...theatre, role: 'owner' as const, members: [], invitations: [], keys: [] };
  const target = newId();
  server.memberships = [team];
  answer(server, `GET /api/organisations/${theatre.id}`, team);
  answer(server, `GET /api/organisations/${theatre.id}/log`, ['edit_show', 'end_hold', 'edit_listing'].map((action) => ({ id: action, at: '2047-06-14T14:00:00.000Z', action, target })));
  openPage(`/organisation?organisation=${theatre.id}`, server);
  const pageOf = async (name: string): Promise<string | null> => (await screen.findByRole('link', { name })).getAttribute('href');
  expect(await pageOf('Changed a show')).toBe(`/shows/${target}/manage`);
  expect(await pageOf('Ended a reservation')).toBe(`/office/orders/${target}`);
  expect(await pageOf('Changed a listing')).toBe(`/tickets/${target}`);
});
