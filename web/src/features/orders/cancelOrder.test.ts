import { afterEach, expect, test, vi } from 'vitest';
import type { Order } from '@/lib/schema';
import { cancelOrder } from './api';

afterEach(() => vi.unstubAllGlobals());

const order = { id: 'a', version: 0, status: 'created' } as Order;

function serverRefusing(times: number) {
  const tags: (string | null)[] = [];
  vi.stubGlobal('fetch', (_: string, init: RequestInit) => {
    if (init.method !== 'DELETE') return Promise.resolve(new Response(JSON.stringify(order)));
    tags.push(new Headers(init.headers).get('If-Match'));
    if (tags.length > times) return Promise.resolve(new Response(null, { status: 204 }));
    const body = JSON.stringify({ errors: [{ message: 'Stale', code: 'stale_version' }] });
    return Promise.resolve(new Response(body, { status: 412, headers: { ETag: '"0-0000000b"' } }));
  });
  return tags;
}

test('after a restore, a cancellation is retried with the new ETag', async () => {
  const tags = serverRefusing(1);
  await cancelOrder(order);
  expect(tags.slice(1)).toEqual(['"0-0000000b"']);
});

test('a cancellation that is refused twice at one version fails', async () => {
  const tags = serverRefusing(2);
  await expect(cancelOrder(order)).rejects.toMatchObject({ status: 412 });
  expect(tags).toHaveLength(2);
});
