// What the page of a visitor in line asks of the shop.
import { act, screen } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { navigate } from '@/lib/router';
import { FakeFeed } from '@/testing/FakeFeed';
import { FakeServer } from '@/testing/fakeServer';
import { openPage } from '@/testing/openPage';
import { addShow, answer } from '@/testing/shows';

test('a visitor in line keeps no event stream, and polls the map at the pace of the line', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  const server = new FakeServer();
  server.user = { id: 'bob', email: 'bob@example.com' };
  const { id, version, status } = addShow(server, { waitingRoom: 10 });
  const path = `/api/shows/${id}`;
  for (const method of ['POST', 'GET']) answer(server, `${method} ${path}/queue`, { status: 'waiting', position: 9_000, pollInMs: 30_000 });
  answer(server, `GET ${path}/availability`, { cursor: 'a', version, status, available: 9, categories: [9] });
  answer(server, `GET ${path}/resales`, []);
  const polls = () => ['availability', 'resales'].map((name) => server.requests(`GET ${path}/${name}`).length);
  const pollsWithin = async (ms: number) => {
    await act(() => vi.advanceTimersByTimeAsync(0));
    const before = polls();
    await act(() => vi.advanceTimersByTimeAsync(ms));
    return polls().map((count, index) => count > (before[index] ?? 0));
  };
  const streams = () => FakeFeed.opened.filter(({ isClosed }) => !isClosed).length;

  openPage(`/shows/${id}`, server);
  await screen.findByText('You are number 9,000 in line');
  expect(await pollsWithin(119_000)).toEqual([false, false]);
  expect(streams()).toBe(0);
  expect(await pollsWithin(1_000)).toEqual([true, true]);
  answer(server, `GET ${path}/queue`, { status: 'admitted', pollInMs: 2_000 });
  await pollsWithin(30_000);
  await expect.poll(() => screen.queryByText(/in line/)).toBeNull();
  expect(await pollsWithin(2_000)).toEqual([true, false]);
  act(() => navigate(`/orders/${id}`));
  await expect.poll(() => server.requests(`GET /api/orders/${id}`).length).toBeGreaterThan(0);
  await pollsWithin(1_000);
  expect(streams()).toBe(0);
  act(() => navigate('/'));
  await expect.poll(streams).toBe(1);
});

test.each([
  ['scheduled', /has the same chance/],
  ['on_sale', /^The sale is open/],
] as const)('the waiting room of a show that is %s says how visitors are let in', async (status, text) => {
  const server = new FakeServer();
  openPage(`/shows/${addShow(server, { waitingRoom: 10, status }).id}`, server);
  expect(await screen.findByText(text)).toBeInTheDocument();
});
