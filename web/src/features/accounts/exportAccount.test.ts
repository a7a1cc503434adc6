import { beforeEach, expect, test, vi } from 'vitest';
import { FakeServer } from '@/testing/fakeServer';
import { exportAccount } from './exportAccount';

const route = 'GET /api/users/me/export';
let server: FakeServer;
let files: Blob[];

beforeEach(() => {
  server = new FakeServer();
  server.user = { id: 'ada', email: 'ada@example.com' };
  files = [];
  URL.createObjectURL = (file) => `blob:${files.push(file as Blob)}`;
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(() => undefined);
});

const first_part = { status: 200, headers: { Link: '</api/users/me/export?after=2>; rel="next"' }, body: { account: { id: 'ada' }, orders: [1, 2], shows: ['a'], truncated: true } };

function textOf(file: Blob): Promise<unknown> {
  const reader = new FileReader();
  reader.readAsText(file);
  return new Promise((resolve) => (reader.onload = () => resolve(reader.result)));
}

test('all parts become one file, also when the rate limit interrupts', async () => {
  server.failNext(route, first_part);
  server.failNext(route, { status: 429 });
  server.routes.set(route, () => ({ status: 200, body: { account: { id: 'ada' }, orders: [3], shows: [], truncated: false } }));
  await exportAccount('ada');
  expect(server.requests(route).map(({ query }) => query.get('after'))).toEqual([null, '2', '2']);
  expect(await Promise.all(files.map(textOf))).toEqual([JSON.stringify({ account: { id: 'ada' }, orders: [1, 2, 3], shows: ['a'], truncated: false })]);
});

test('no file is saved if a part is refused', async () => {
  server.failNext(route, first_part);
  server.failNext(route, { status: 410 });
  await expect(exportAccount('ada')).rejects.toMatchObject({ status: 410 });
  expect(files).toEqual([]);
});
