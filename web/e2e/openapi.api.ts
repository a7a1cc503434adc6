// The API description against the responses of the releases and of a running node.
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import type { CurrentUser, Order, Pass } from '../src/lib/schema';
import { openShop, Purchase } from './payments/scene';
import { Caller } from './payments/shop';
import { expectNoViolations } from './support/checkResponses';
import { Client, newEmail } from './support/client';
import { Inbox } from './support/mail';
import { repository, shopOrigins } from './support/node';
import { type Exchange, violations } from './support/openapi';

const id = '65a1f0c2b3d4e5f60718293b';
const ticket = { id, title: 'Concert', price: 20, userId: id, version: 0 };
const valid: Exchange = { method: 'GET', path: `/api/tickets/${id}`, status: 200, type: 'application/json; charset=utf-8', body: ticket };

test('a correct response is accepted', () => {
  expect(violations(valid)).toEqual([]);
});

test.each<[string, Partial<Exchange>]>([
  ['body/price must be >= 0', { body: { ...ticket, price: -1 } }],
  ['body/price must be number', { body: { ...ticket, price: '20' } }],
  ["must have required property 'title'", { body: { ...ticket, title: undefined } }],
  ['"unevaluatedProperty":"colour"', { body: { ...ticket, colour: 'red' } }],
  ['body must be array', { path: '/api/tickets/mine' }],
  ["must have required property 'errors'", { status: 429 }],
  ['the status is not described', { status: 409 }],
  ['the body is not described', { status: 304 }],
  ['the content type "text/html" is not described', { type: 'text/html' }],
  ['the operation is not described', { method: 'POST' }],
])('a wrong response is rejected: %s', (problem, change) => {
  expect(violations({ ...valid, ...change }).join()).toContain(problem);
});

test('a wrong response fails the test that fetched it', async () => {
  const server = createServer((_, response) => response.setHeader('Content-Type', 'application/json').end('{}'));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  shopOrigins.add(origin);
  await fetch(origin + valid.path);
  expect(expectNoViolations).toThrow('differ from docs/openapi.yaml');
});

const categories = [
  { name: 'Floor', price: 0, capacity: 5 },
  { name: 'Balcony', price: 20, capacity: 5 },
];
const showForm = { title: 'Open day', venue: 'Hall', startsAt: '2047-06-14T19:30', timeZone: 'Europe/Berlin', categories };
const reason = { reason: 'Reported as fraud' };
const userOf = async (caller: Caller) => (await caller.ok<{ currentUser: CurrentUser }>('GET', '/api/users/currentuser')).currentUser;

async function publish(seller: Caller): Promise<string> {
  const show = await seller.ok('POST', '/api/shows', showForm);
  return (await seller.ok('POST', `/api/shows/${show.id}/publish`)).id;
}

const order = (buyer: Caller, showId: string, category: string, quantity = 1) => buyer.call<Order>('POST', '/api/orders', { showId, items: [{ category, quantity }] });

test("the responses about a show's holds, changes, resales and takedown are described", async () => {
  const shop = await openShop();
  expect(shopOrigins).toContain(shop.node().url);
  const [seller, buyer, stranger] = [await shop.person(), await shop.person(), await shop.person()];
  const showId = await publish(seller);

  const { body: free } = await order(buyer, showId, 'Floor');
  expect(free).toMatchObject({ ticket: { price: 0 }, show: { venue: 'Hall' } });
  await expect.poll(async () => (await buyer.ok<Pass[]>('GET', `/api/orders/${free.id}/tickets`))[0]?.reference).toBeDefined();
  expect(await buyer.ok('POST', `/api/orders/${free.id}/refunds`, {})).toMatchObject({ source: 'holder' });

  const { body: paid } = await order(buyer, showId, 'Balcony');
  const ticketPath = `/api/tickets/${paid.ticket.id}`;
  await buyer.ok('POST', '/api/payments', { orderId: paid.id, paymentMethod: 'pm_card_visa' });
  await expect.poll(async () => (await buyer.call('POST', `${ticketPath}/resale`, { price: 20 })).status).toBe(200);
  const resale = await stranger.ok('POST', '/api/orders', { ticketId: paid.ticket.id });
  expect(await buyer.call('DELETE', `${ticketPath}/resale`)).toMatchObject({ status: 202, body: { withdrawalPending: true } });
  expect(await buyer.call('DELETE', ticketPath)).toMatchObject({ status: 202 });
  expect(await seller.ok('GET', `/api/shows/${showId}/holds`)).toMatchObject([{ orderId: resale.id }]);
  await shop.operator.ok('DELETE', `/api/orders/${resale.id}/hold`, reason);

  await seller.ok('PUT', `/api/shows/${showId}`, { address: '1 Market Square', doorsAt: '2047-06-14T18:30', endsAt: '2047-06-14T21:00' });
  await expect.poll(() => buyer.ok('GET', `/api/orders/${paid.id}/history`)).toContainEqual(expect.objectContaining({ event: 'show_changed' }));
  await expect.poll(() => seller.call('POST', '/api/check-ins', { ticketId: paid.ticket.id, late: true })).toMatchObject({ status: 201, body: { show: { id: showId } } });
  await seller.ok('POST', '/api/door/look-up', { email: (await userOf(buyer)).email });
  for (const read of ['seller/sales', 'users/me/export', `door/lists/${showId}`]) await seller.ok('GET', `/api/${read}`);

  await shop.operator.ok('DELETE', `/api/admin/shows/${showId}`, reason);
  expect(await seller.ok('GET', `/api/shows/${showId}`)).toMatchObject({ takenDown: true });
  await shop.operator.ok('GET', '/api/admin/audit');
});

test('the responses of guards, conditions, blocks and failed mail are described', async () => {
  const inbox = await Inbox.start();
  onTestFinished(() => inbox.stop());
  const guards = { 'orders.unpaid_places_max': 2, 'orders.repeated_holds_max': 1, 'shows.per_account_max': 1 };
  const mail = Object.fromEntries(inbox.args().flatMap((argument) => (argument === '--set' ? [] : [argument.split('=') as [string, string]])));
  const shop = await openShop({ settings: { ...guards, ...mail } });
  const { operator } = shop;
  await Client.signUp(shop.node().url, newEmail('unknown')); // the mail server refuses this recipient
  const { seller, buyer, ticketId } = await Purchase.paid(shop);

  const showId = await publish(seller);
  expect(await seller.call('POST', '/api/shows', showForm)).toMatchObject({ status: 409, code: 'too_many_shows' });
  expect(await order(buyer, showId, 'Balcony', 3)).toMatchObject({ status: 400, code: 'too_many_unpaid_places' });
  await seller.ok('DELETE', `/api/orders/${(await order(buyer, showId, 'Balcony')).body.id}/hold`);
  expect(await buyer.call('POST', `/api/shows/${showId}/waiting-list`, {})).toMatchObject({ status: 429, code: 'too_many_holds' });

  const { name, value } = (await Client.signUp(shop.node().url, newEmail('unconfirmed'))).sessionCookie;
  const friend = new Caller(shop.node().url, { Cookie: `${name}=${value}` });
  const transfer = async (email = '') => (await buyer.call('POST', `/api/tickets/${ticketId}/transfer`, { email }, { 'Idempotency-Key': 'gift' })).status;
  const { email } = await userOf(friend);
  await expect.poll(() => transfer(email)).toBe(200);
  expect([await transfer(email), await transfer('other@example.com')]).toEqual([200, 422]);
  expect(await friend.ok('GET', '/api/wallet/received')).toMatchObject([{ status: 'unconfirmed' }]);
  expect(await friend.call('POST', `/api/tickets/${ticketId}/code`)).toMatchObject({ status: 403, code: 'address_unconfirmed' });

  const stale = { 'If-Match': '"99"' };
  expect(await seller.call('POST', `/api/shows/${showId}/stop`, {}, stale)).toMatchObject({ status: 412 });
  expect(await buyer.call('DELETE', `/api/shows/${showId}/waiting-list`, undefined, stale)).toMatchObject({ status: 412 });

  const listing = await seller.ok('POST', '/api/tickets', { title: 'Concert', price: 20 });
  await operator.ok('POST', `/api/admin/accounts/${(await userOf(seller)).id}/block`, reason);
  expect(await buyer.ok('GET', `/api/tickets/${listing.id}`)).toMatchObject({ status: 'suspended' });
  await buyer.ok('GET', `/api/tickets/${listing.id}/history`);

  const failedMail = () => operator.ok<{ id: string }[]>('GET', '/api/admin/mail/failed');
  await expect.poll(failedMail).toMatchObject([{ outcome: 'rejected', canResend: true }]);
  await operator.ok('GET', '/api/admin/mail');
  for (const failed of await failedMail()) await operator.ok('POST', `/api/admin/mail/${failed.id}/resend`);
});

test('the responses to operators and subscribers are described', async () => {
  const shop = await openShop({ nodes: 3 });
  await (await shop.person()).ok('POST', '/api/tickets', { title: 'Concert', price: 20 });
  const { operator } = shop;
  const { token } = await operator.ok<{ token: string }>('POST', '/api/admin/tokens', { service: 'mailer' });
  const service = new Caller(shop.node().url, { Authorization: `Bearer ${token}` });
  const path = '/api/subscriptions/sales';
  await service.ok('PUT', path, { subjects: ['*'] });
  const { events } = await service.ok<{ events: { lease: string }[] }>('POST', `${path}/next`, { waitMs: 30_000 });
  for (const action of ['extend', 'ack']) await service.ok('POST', `${path}/${action}`, { leases: events.map(({ lease }) => lease) });
  await service.ok('POST', `${path}/replay`, {});
  for (const read of ['/api/subscriptions', path, `${path}/letters`]) await service.ok('GET', read);
  await service.ok('DELETE', path);
  for (const read of ['stats', 'tokens', 'mail', 'cluster', 'cluster/requests/1', 'payments/reconciliation']) await operator.ok('GET', `/api/admin/${read}`);
  for (const action of ['backup', 'ticket-keys', 'payments/reconciliation', 'cluster/balance', 'cluster/nodes/3/drain']) await operator.ok('POST', `/api/admin/${action}`);
  expectNoViolations();
});

interface Recorded {
  request: [caller: string, line: string];
  response: { status: number; headers: Record<string, string>; body: unknown };
}

test('the recorded responses of the releases are described', () => {
  const releases = join(repository, 'tests/compat/releases');
  const files = readdirSync(releases, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.json.gz'));
  expect(files).not.toEqual([]);
  const found = files.flatMap((file) => {
    const { reads, changes = [] } = JSON.parse(gunzipSync(readFileSync(join(releases, file))).toString()) as { reads: Recorded[]; changes?: Recorded[] };
    return [...reads, ...changes].flatMap(({ request: [, line], response: { status, headers, body } }) => {
      const [method = '', path = ''] = line.split(' ');
      return violations({ method, path: `/api${path}`, status, type: headers['Content-Type'], body });
    });
  });
  expect([...new Set(found)]).toEqual([]);
});
