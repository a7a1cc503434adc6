import { afterEach, expect, test, vi } from 'vitest';
import { send } from './api';

afterEach(() => vi.unstubAllGlobals());

test('a write names the history that the page loaded, until the server refuses it', async () => {
  let current = '"1-0000000a"';
  vi.stubGlobal('fetch', (_: string, init: RequestInit) => {
    const wanted = new Headers(init.headers).get('If-Match') ?? current;
    return Promise.resolve(new Response('{}', { status: wanted === current ? 200 : 412, headers: { ETag: current } }));
  });
  const save = () => send('PUT', '/api/tickets/a', { ifMatch: 1 });
  await send('GET', '/api/tickets/a');
  await expect(save()).resolves.toBeDefined();

  current = '"1-0000000b"';
  await send('GET', '/api/tickets/a');
  await expect(save()).rejects.toMatchObject({ status: 412 });
  await expect(save()).resolves.toBeDefined();
});
