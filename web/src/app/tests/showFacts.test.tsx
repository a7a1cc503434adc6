// A show's date and place, wherever its title stands.
import { screen } from '@testing-library/react';
import { beforeEach, expect, test } from 'vitest';
import { FakeServer, saleOf } from '@/testing/fakeServer';
import { openPage } from '@/testing/openPage';
import { serveOrder } from '@/testing/orders';
import { addShow, answer, occasion } from '@/testing/shows';

let server: FakeServer;
beforeEach(() => {
  server = new FakeServer();
  server.user = { id: 'ada', email: 'ada@example.com' };
});

const button = (name: string | RegExp) => screen.findByRole('button', { name });
const date_and_venue = 'Fri, Jun 14, 2047, 7:30 PM (Kolkata time) · Town Hall';

test.each(['checkout', 'orders', 'sales'] as const)('%s: the date and the venue stand beside the title', async (page) => {
  const order = server.addOrder(server.addTicket(), { show: occasion });
  openPage({ checkout: `/orders/${order.id}`, orders: '/orders', sales: serveOrder(server, saleOf(order, { show: occasion })) }[page], server);
  expect((await screen.findByText(date_and_venue, { exact: false })).closest('article, div')).toHaveTextContent(page === 'sales' ? 'Gala' : 'Concert');
});

test.each(['list', 'ticket'])('%s: a resale has the date, the venue and the category', async (page) => {
  const ticket = server.addTicket({ showId: addShow(server).id, status: 'on_resale', categoryIndex: 0 });
  openPage(page === 'list' ? '/' : `/tickets/${ticket.id}`, server);
  await screen.findByText(`${date_and_venue} · Floor`);
});

test('the show page has the address and the door time, and an end only if the seller gave one', async () => {
  const first = openPage(`/shows/${addShow(server, { status: 'stopped' }).id}`, server);
  await screen.findByText('Town Hall, 1 Main Street');
  screen.getByText('Doors: 6:45 PM');
  first.unmount();
  openPage(`/shows/${addShow(server, { status: 'stopped', hasDefaultEnd: false, endsAt: '2047-06-15T01:00' }).id}`, server);
  await screen.findByText(/End: Sat, Jun 15, 2047, 1:00 AM/);
});

test('the form leaves a default end empty, and sends the address and the times that were typed', async () => {
  const show = addShow(server, { status: 'draft', address: '', doorsAt: null });
  answer(server, `PUT /api/shows/${show.id}`, show);
  const { user } = openPage(`/shows/${show.id}/manage?tab=details`, server);
  expect(await screen.findByLabelText('End')).toHaveValue('');
  await user.type(screen.getByLabelText('Address'), 'Pier 1');
  await user.type(screen.getByLabelText('Doors open'), '2047-06-14T18:00');
  await user.type(screen.getByLabelText('End'), '2047-06-14T23:00');
  await user.click(await button('Save changes'));
  await screen.findByText('Saved.');
  expect(server.requests('PUT')[0]?.body).toEqual({ address: 'Pier 1', doorsAt: '2047-06-14T18:00', endsAt: '2047-06-14T23:00' });
});

test('a sold-out show is listed as sold out while its sale is open', async () => {
  answer(server, 'GET /api/shows', [addShow(server, { soldOut: true }), addShow(server), addShow(server, { soldOut: true, status: 'ended' })]);
  openPage('/shows', server);
  const states = await screen.findAllByText(/^(Sold out|On sale|Sale ended)$/);
  expect(states.map((state) => state.textContent)).toEqual(['Sold out', 'On sale', 'Sale ended']);
  expect(states.map((state) => state.className)).toEqual(['closed', '', 'closed']);
});

test('a production’s poster has its own title, even if its first date has another', async () => {
  answer(server, 'GET /api/shows', [addShow(server, { productionId: 'a'.repeat(24), productionTitle: 'Hamlet' })]);
  openPage('/shows', server);
  expect(await screen.findByRole('link', { name: 'Hamlet' })).toHaveAttribute('href', `/productions/${'a'.repeat(24)}`);
});

test('an open page stops offering a show that was taken down', async () => {
  const show = addShow(server);
  answer(server, `GET /api/shows/${show.id}/availability`, { cursor: 'c', version: 1, status: 'on_sale', available: 9, categories: [9], free: '' });
  openPage(`/shows/${show.id}`, server);
  const heading = await screen.findByRole('heading', { name: 'Gala' });
  server.routes.clear();
  await expect.poll(() => heading.isConnected, { timeout: 20_000 }).toBe(false);
});

test('the seller is told that the show was taken down', async () => {
  openPage(`/shows/${addShow(server, { status: 'cancelled', takenDown: true }).id}`, server);
  await screen.findByText(/The operator has taken this show down/);
});

test('the order history names a change of the show and of the deadline', async () => {
  const order = server.addOrder(server.addTicket());
  server.settle(order, 'created', 'show_changed');
  server.settle(order, 'created', 'deadline_moved');
  openPage(`/orders/${order.id}`, server);
  await screen.findByText('Show changed');
  screen.getByText('Payment deadline changed');
});

test.each([
  ['End', 'endsAt', 'The show must end after it starts'],
  ['Doors open', 'doorsAt', 'The doors must not open after the show starts'],
  ['Sale opens', 'saleOpensAt', 'The sale must open before it closes'],
])('the form marks a wrong time at the field “%s”', async (label, field, message) => {
  const show = addShow(server, { status: 'draft' });
  answer(server, `PUT /api/shows/${show.id}`, { errors: [{ message, field }] }, 400);
  const { user } = openPage(`/shows/${show.id}/manage?tab=${field === 'saleOpensAt' ? 'rules' : 'details'}`, server);
  await user.click(await button('Save changes'));
  await screen.findByText(message);
  expect(screen.getByLabelText(label)).toBeInvalid();
  expect(screen.getByLabelText(label)).toHaveAccessibleDescription(new RegExp(message));
});

test.each([
  ['Town Hall', 2],
  ['', 0], // taken down
])('an ended order with the venue “%s” has %i links to its show', async (venue, links) => {
  const ticket = server.addTicket();
  const tickets = [{ id: ticket.id, section: null, row: null, seat: null, category: 'Floor', price: 20, status: 'unpaid' as const }];
  const order = server.addOrder(ticket, { showId: occasion.id, show: { ...occasion, venue }, tickets });
  server.settle(order, 'cancelled', 'cancelled', 'expired');
  openPage(`/orders/${order.id}`, server);
  await screen.findByText('Time ran out');
  screen.getByText('Floor');
  expect(screen.queryAllByRole('link', { name: 'See the show' })).toHaveLength(links);
});

test('steppers stop at the limit, and a visitor sees the total before signing in', async () => {
  server.user = null;
  const { user } = openPage(`/shows/${addShow(server, { limitPerBuyer: 2 }).id}`, server);
  await user.tripleClick(await screen.findByRole('button', { name: 'One more: Floor' }));
  expect(screen.getByText('Total for 2 tickets').parentElement).toHaveTextContent('$10.00');
  await user.click(screen.getByRole('button', { name: 'One fewer: Floor' }));
  expect(screen.getByLabelText('Number of tickets: Floor')).toHaveValue('1');
});

test.each([
  [false, 1],
  [true, 0],
])('a listing says that only its seller honours it, unless it is a show’s (%s)', async (isOfShow, notices) => {
  openPage(`/tickets/${server.addTicket(isOfShow ? { showId: addShow(server).id, status: 'on_resale' } : {}).id}`, server);
  await screen.findByText(/^Listed for/);
  expect(screen.queryAllByText('Only its seller honours this ticket')).toHaveLength(notices);
});

test('a show’s seat that is free again leads to the show, and is not offered at its last order’s price', async () => {
  const show = addShow(server);
  openPage(`/tickets/${server.addTicket({ showId: show.id, price: 7.77 }).id}`, server);
  await button('One more: Floor');
  expect(window.location.pathname).toBe(`/shows/${show.id}`);
  expect(screen.queryByText(/7\.77/)).toBeNull();
});
