import { expect, test, vi } from 'vitest';
import { ApiError, nextCursor, send, Unreachable, waitAfter } from './api';
import { clockText, durationText, money, serial, ticketNumber } from './format';
import { keyFor, pendingBody, settle } from './intent';
import { patiently } from './patiently';
import { match, safeReturn } from './router';
import { sseParser } from './sse';

test('one intent keeps its key until it is settled; another body is another intent', () => {
  const first = keyFor('buy:1', { ticketId: '1' });
  expect(keyFor('buy:1', { ticketId: '1' })).toBe(first);
  expect(keyFor('buy:1', { ticketId: '2' })).not.toBe(first);
  const second = keyFor('buy:1', { ticketId: '1' });
  settle('buy:1');
  expect(keyFor('buy:1', { ticketId: '1' })).not.toBe(second);
  expect(pendingBody('buy:1')).toEqual({ ticketId: '1' });
});

test('the cursor of a Link header', () => {
  expect(nextCursor('</api/tickets?limit=24&after=a%2Fb>; rel="next"')).toBe('a/b');
  expect(nextCursor('</x?after=1>; rel="prev", </x?after=2>; rel="next"')).toBe('2');
  expect(nextCursor('</x?after=1>; rel="prev"')).toBeNull();
  expect(nextCursor(null)).toBeNull();
});

test('an event stream may be cut anywhere', () => {
  const text = ':hello\n\nid: 1\nevent: a\ndata: {"x":1}\n\nid: 2\r\nevent: b\r\ndata: one\r\ndata: two\r\n\r\n';
  for (const size of [1, 2, 3, 7, text.length]) {
    const parse = sseParser();
    const got = [];
    for (let i = 0; i < text.length; i += size) got.push(...parse(text.slice(i, i + size)));
    expect(got).toEqual([
      { id: '1', event: 'a', data: '{"x":1}' },
      { id: '2', event: 'b', data: 'one\ntwo' },
    ]);
  }
});

test('clocks round up, so that zero means over', () => {
  expect([0, 1, 999, 1_000, 61_000, 900_000, 3_723_000].map(clockText)).toEqual(['0:00', '0:01', '0:01', '0:01', '1:01', '15:00', '1:02:03']);
  expect(durationText(900_000)).toBe('15 minutes');
  expect(durationText(45_000)).toBe('45 seconds');
  // orders.lifetime may be 30 days, which read "43,200 minutes" and "720:00:00".
  expect([1_000, 119_000, 120_000, 5_400_000, 7_200_000, 129_600_000, 604_800_000].map(durationText)).toEqual(
    ['1 second', '119 seconds', '2 minutes', '90 minutes', '2 hours', '36 hours', '7 days']);
  expect([172_799_000, 604_800_000].map(clockText)).toEqual(['47:59:59', '7 days']);
});

test('money and serial numbers as they are printed', () => {
  expect(money(1234.5, { code: 'usd', decimals: 2 })).toBe('$1,234.50');
  expect(money(3, { code: 'jpy', decimals: 0 })).toBe('¥3');
  // The server's word, not the browser's: as if this one had other decimals for the dinar.
  expect(money(1.5, { code: 'kwd', decimals: 3 })).toMatch(/1\.500$/);
  expect(money(1.5, { code: 'huf', decimals: 2 })).toMatch(/1\.50$/);
  expect(serial('65a1f0c2b3d4e5f60718293b')).toBe('607 182 93B');
  expect(ticketNumber('65a1f0c2b3d4e5f60718293b')).toBe('No.\u00a0607\u00a0182\u00a093B');
});

test('addresses and where they lead', () => {
  expect(match('/tickets/:id', '/tickets/..%2Fusers')).toEqual({ id: '..%2fusers' }); // as it goes into an address again
  expect(match('/tickets/:id', '/Tickets/A1')).toEqual({ id: 'a1' });
  expect(match('/tickets/:id', '/tickets/')).toBeNull();
  expect(match('/tickets/:id', '/tickets/1/edit')).toBeNull();
  const elsewhere = ['//evil.example', '/\\evil.example', '/\t/evil.example', 'https://evil.example', '/auth/signout', '/AUTH/signout', '/./auth/signout', '/tickets/../auth/signout', null];
  expect(elsewhere.map(safeReturn)).toEqual(elsewhere.map(() => '/'));
  expect(safeReturn('/orders/1')).toBe('/orders/1');
});

test('where storage is blocked an intent keeps its key until reload all the same', () => {
  const refuse = () => {
    throw new DOMException('The operation is insecure.', 'SecurityError');
  };
  const blocked = vi.spyOn(window, 'sessionStorage', 'get').mockImplementation(refuse);
  const first = keyFor('sell', { title: 'Opera' });
  expect(keyFor('sell', { title: 'Opera' })).toBe(first);
  settle('sell');
  expect(keyFor('sell', { title: 'Opera' })).not.toBe(first);
  settle('sell');
  blocked.mockRestore();
});

test('a browser that refuses channels between tabs, as Firefox without cookies does, shows the page', async () => {
  vi.resetModules();
  vi.stubGlobal('BroadcastChannel', function refuse() {
    throw new DOMException('The operation is insecure.', 'SecurityError');
  });
  await expect(import('./session')).resolves.toHaveProperty('becomes');
});

test('a page that something else answers with is no answer', async () => {
  vi.stubGlobal('fetch', () => Promise.resolve(new Response('<html>Welcome to the hotel</html>')));
  await expect(send('POST', '/api/orders')).rejects.toThrow(Unreachable);
});

test('the server says when to ask again', () => {
  const busy = (retryAfterMs: number) => new ApiError(503, [], retryAfterMs);
  expect(waitAfter(busy(3_000), 400)).toBe(3_000);
  expect(waitAfter(busy(0), 400)).toBeLessThan(600);
  expect(waitAfter(busy(3_600_000), 400)).toBe(60_000);
});

test('a piece of script is waited for while the node is away; one that a newer build has replaced is not', async () => {
  vi.useFakeTimers();
  let answer = () => Promise.reject<Response>(new TypeError('offline'));
  vi.stubGlobal('fetch', () => answer());
  const fails = () => Promise.reject(new TypeError('no script'));
  let tries = 0;
  const loaded = patiently(() => (++tries > 30 ? Promise.resolve('page') : fails()));
  await vi.advanceTimersByTimeAsync(31_000);
  await expect(loaded).resolves.toBe('page');

  answer = () => Promise.resolve(new Response());
  const blocked = expect(patiently(fails)).rejects.toThrow('no script');
  await vi.advanceTimersByTimeAsync(10_000);
  await blocked;

  answer = () => Promise.resolve(new Response(null, { status: 404 }));
  await expect(patiently(fails)).rejects.toThrow('no script'); // at once
});
