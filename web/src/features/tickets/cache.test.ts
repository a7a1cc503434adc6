import { QueryClient } from '@tanstack/react-query';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { default_search, keys, type Page } from '@/lib/keys';
import type { Ticket } from '@/lib/schema';
import { FakeServer } from '@/testing/fakeServer';
import { applyTicket } from './cache';

const key = keys.ticketList(default_search);
const server = new FakeServer();
let client: QueryClient;

beforeEach(() => {
  vi.useFakeTimers();
  client = new QueryClient();
  client.setQueryData(key, { pages: [{ rows: [], next: null }], pageParams: [''] });
});
afterEach(() => vi.useRealTimers());

test('a list that is left open does not grow for ever: it is asked for anew', () => {
  for (let i = 0; i < 300; i++) applyTicket(client, server.addTicket());
  expect(client.getQueryData<{ pages: Page<Ticket>[] }>(key)?.pages[0]?.rows).toHaveLength(200);
  expect(client.getQueryState(key)?.isInvalidated).toBe(false);
  vi.advanceTimersByTime(60_000);
  expect(client.getQueryState(key)?.isInvalidated).toBe(true);
});

test('a list that has missed events is still to be asked for when further ones have come', async () => {
  await client.invalidateQueries({ queryKey: keys.tickets });
  applyTicket(client, server.addTicket());
  expect(client.getQueryState(key)?.isInvalidated).toBe(true);
});
