// A buyer's code on the page of a show.
import { screen, waitFor } from '@testing-library/react';
import { beforeEach, expect, test, vi } from 'vitest';
import type { Show } from '@/features/shows/api';
import { FakeServer, newId } from '@/testing/fakeServer';
import { openPage } from '@/testing/openPage';
import { addCode, addTaxedShow, answer, taxed } from '@/testing/shows';

// The list of seats offers the same choice without a canvas.
vi.mock('@/features/shows/map/SeatMap', () => ({ SeatMap: () => null }));

let server: FakeServer;
beforeEach(() => {
  server = new FakeServer();
  server.user = { id: 'bob', email: 'bob@example.com' };
});

const button = (name: string | RegExp) => screen.findByRole('button', { name });
const opened = [taxed.stalls, taxed.circle, { ...taxed.house, codePrice: 6.96 }];

function showWithCode(terms: Partial<Show['code']> = {}, over: Partial<Show> = {}): Show {
  const show = addTaxedShow(server, over);
  addCode(server, show, { code: 'FRIENDS', ...terms }, opened);
  return show;
}

async function orderBody(): Promise<unknown> {
  await waitFor(() => expect(server.requests('POST /api/orders')).toHaveLength(1));
  return server.requests('POST /api/orders')[0]?.body;
}

test('a wrong code stays in its field, and the right one opens a hidden category and goes with the order', async () => {
  const show = showWithCode();
  const { user } = openPage(`/shows/${show.id}`, server);
  await user.click(await button('Have a promo code?'));
  await user.type(await screen.findByLabelText('Promo code'), 'friend{Enter}');
  await waitFor(() => expect(screen.getByLabelText('Promo code')).toHaveAccessibleDescription('This code is not known'));
  expect(screen.getByLabelText('Promo code')).toHaveValue('friend');
  await user.type(screen.getByLabelText('Promo code'), 's{Enter}');
  await screen.findByText('House · $6.96');
  screen.getByText('$12.31 without the code');
  await user.click(screen.getByText('Choose from a list of seats'));
  await user.click(await screen.findByLabelText(/Seat 3.*House/i));
  await user.click(await button('One more: Circle'));
  await user.click(await button('Reserve 2 tickets for $29.97'));
  const items = [{ category: 'Circle', quantity: 1, together: true }, { category: 'House', ticketIds: ['2'.padStart(24, '0')] }];
  expect(await orderBody()).toEqual({ showId: show.id, items, code: 'FRIENDS' });
});

test('too many attempts are reported at the field, and not repeated', async () => {
  const show = showWithCode();
  server.failNext(`POST /api/shows/${show.id}/code`, { status: 429, headers: { 'Retry-After': '30' } });
  const { user } = openPage(`/shows/${show.id}#code=FRIENDS`, server);
  await waitFor(() => expect(screen.getByLabelText('Promo code')).toHaveAccessibleDescription('Too many attempts. Try again in 30 seconds.'));
  expect(screen.getByLabelText('Promo code')).toHaveValue('FRIENDS');
  expect(server.requests('POST /api/shows')).toHaveLength(1);
  await user.click(await button('Apply the code'));
  await screen.findByText('House · $6.96');
});

test('a code from a link survives signing in, and removing it takes its tickets out of the total', async () => {
  server.user = null;
  const show = showWithCode();
  const { user, unmount } = openPage(`/shows/${show.id}#code=FRIENDS`, server);
  await user.click(await button('One more: House'));
  await user.click(await button('One more: Stalls'));
  unmount();
  server.user = { id: 'bob', email: 'bob@example.com' };
  openPage(`/shows/${show.id}`, server);
  await button('Reserve 2 tickets for $40.67');
  await user.click(await button('Remove the code'));
  await user.click(await button('Reserve 1 ticket for $33.71'));
  expect(await orderBody()).toEqual({ showId: show.id, items: [{ category: 'Stalls', quantity: 1, together: true }] });
});

test('a removed code does not come back from the address', async () => {
  const { user } = openPage(`/shows/${showWithCode().id}#code=FRIENDS`, server);
  await user.click(await button('Remove the code'));
  await button('Have a promo code?');
  expect(window.location.hash).toBe('');
});

test('a change of the show keeps the opened category, with its new price', async () => {
  const show = showWithCode();
  openPage(`/shows/${show.id}#code=FRIENDS`, server);
  await screen.findByText('House · $6.96');
  const changed = addTaxedShow(server, { id: show.id, version: 2 });
  addCode(server, changed, { code: 'FRIENDS' }, [taxed.stalls, taxed.circle, { ...taxed.house, codePrice: 8 }]);
  await screen.findByText('House · $8.00');
});

test('the limit of a code counts only its own tickets, and an order without those omits the code', async () => {
  const { user } = openPage(`/shows/${showWithCode({ maxTickets: 1 }).id}#code=FRIENDS`, server);
  await user.dblClick(await button('One more: House'));
  await user.dblClick(await button('One more: Stalls'));
  await button('Reserve 3 tickets for $74.38');
  await user.click(await button('One fewer: House'));
  await user.click(await button('Reserve 2 tickets for $67.42'));
  expect(await orderBody()).not.toHaveProperty('code');
});

test('a choice that exceeds a later code cannot be ordered', async () => {
  const show = addTaxedShow(server);
  addCode(server, show, { code: 'HALF', maxTickets: 1 }, [{ ...taxed.stalls, codePrice: 17.66 }, taxed.circle]);
  const { user } = openPage(`/shows/${show.id}`, server);
  await user.dblClick(await button('One more: Stalls'));
  await user.click(await button('Have a promo code?'));
  await user.type(await screen.findByLabelText('Promo code'), 'half{Enter}');
  expect(await screen.findByRole('alert')).toHaveTextContent('The code is for at most 1 ticket.');
  expect(await button('Choose your tickets')).toBeDisabled();
});

test('a presale skips the waiting room, and offers only the categories of the code', async () => {
  const show = showWithCode({ presale: true }, { status: 'scheduled', waitingRoom: 10 });
  answer(server, `POST /api/shows/${show.id}/queue`, { status: 'waiting', opensInMs: 600_000 });
  const { user } = openPage(`/shows/${show.id}#code=FRIENDS`, server);
  await user.click(await button('One more: House'));
  expect(screen.queryByText(/^Stalls/)).not.toBeInTheDocument();
  await user.click(await button('Reserve 1 ticket for $6.96'));
  expect(await orderBody()).toHaveProperty('code', 'FRIENDS');
});

test('a production passes a code on to its dates', async () => {
  const { id, startsAt, startsAtUtc, timeZone } = showWithCode();
  const production = { id: newId(), title: 'Gala', venue: 'Hall', timeZone, dates: [{ id, status: 'on_sale', startsAt, startsAtUtc, soldOut: false }] };
  answer(server, `GET /api/productions/${production.id}`, production);
  const { user } = openPage(`/productions/${production.id}#code=FRIENDS`, server);
  await user.click(await screen.findByRole('link', { name: /Jun 14, 2047/ }));
  await screen.findByText('House · $6.96');
});
