// A show's date and place, wherever its title stands.
import { screen } from '@testing-library/react';
import { beforeEach, expect, test } from 'vitest';
import { FakeServer, saleOf } from '@/testing/fakeServer';
import { openPage } from '@/testing/openPage';
import { addShow, answer, occasion } from '@/testing/shows';

let server: FakeServer;
beforeEach(() => {
  server = new FakeServer();
  server.user = { id: 'ada', email: 'ada@example.com' };
});

const button = (name: string | RegExp) => screen.findByRole('button', { name });
const date_and_venue = 'Fri 14 Jun 2047, 19:30 (Asia/Kolkata) · Town Hall';

test.each(['checkout', 'orders', 'sales'] as const)('%s: the date and the venue stand beside the title', async (page) => {
  const order = server.addOrder(server.addTicket(), { show: occasion });
  answer(server, 'GET /api/seller/sales', [saleOf(order, { show: occasion })]);
  openPage({ checkout: `/orders/${order.id}`, orders: '/orders', sales: '/sales' }[page], server);
  expect((await screen.findByText(date_and_venue)).closest('article')).toHaveTextContent('Concert');
});

test.each(['list', 'ticket'])('%s: a resale has the date and the venue of its show', async (page) => {
  const ticket = server.addTicket({ showId: addShow(server).id, status: 'on_resale' });
  openPage(page === 'list' ? '/' : `/tickets/${ticket.id}`, server);
  await screen.findByText(/Jun 14, 2047.*7:30\sPM \(Asia\/Kolkata\) · Town Hall/);
});

test('the show page has the address and the door time, and an end only if the seller gave one', async () => {
  const first = openPage(`/shows/${addShow(server, { status: 'stopped' }).id}`, server);
  await screen.findByText('Town Hall, 1 Main Street');
  screen.getByText(/^Doors: 6:45\sPM$/);
  first.unmount();
  openPage(`/shows/${addShow(server, { status: 'stopped', hasDefaultEnd: false, endsAt: '2047-06-15T01:00' }).id}`, server);
  await screen.findByText(/End: Sat, Jun 15, 2047.*1:00\sAM/);
});

test('the form leaves a default end empty, and sends the address and the times that were typed', async () => {
  const show = addShow(server, { status: 'draft', address: '', doorsAt: null });
  answer(server, `PUT /api/shows/${show.id}`, show);
  const { user } = openPage(`/shows/${show.id}/manage`, server);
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
  screen.getByText('Less time to pay');
});
