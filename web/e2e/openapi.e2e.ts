// The API description against the responses of the releases and of a running node.
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { openShop } from './payments/scene';
import { Caller } from './payments/shop';
import { expectNoViolations } from './support/checkResponses';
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

test('a free ticket is described', async () => {
  const shop = await openShop();
  expect(shopOrigins).toContain(shop.node().url);
  const [seller, buyer] = [await shop.person(), await shop.person()];
  const categories = [{ name: 'Floor', price: 0, capacity: 5 }];
  const show = await seller.ok('POST', '/api/shows', { title: 'Open day', venue: 'Hall', startsAt: '2047-06-14T19:30', timeZone: 'Europe/Berlin', categories });
  await seller.ok('POST', `/api/shows/${show.id}/publish`);
  expect(await buyer.ok('POST', '/api/orders', { showId: show.id, items: [{ category: 'Floor', quantity: 1 }] })).toMatchObject({ ticket: { price: 0 } });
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
    const { reads, changes } = JSON.parse(gunzipSync(readFileSync(join(releases, file))).toString()) as Record<'reads' | 'changes', Recorded[]>;
    return [...reads, ...changes].flatMap(({ request: [, line], response: { status, headers, body } }) => {
      const [method = '', path = ''] = line.split(' ');
      return violations({ method, path: `/api${path}`, status, type: headers['Content-Type'], body });
    });
  });
  expect([...new Set(found)]).toEqual([]);
});
