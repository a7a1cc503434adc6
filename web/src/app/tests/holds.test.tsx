// Unpaid holds: their limits, their end by the seller, and listings that are not for sale.
import { screen, waitFor, within } from '@testing-library/react';
import { beforeEach, expect, test } from 'vitest';
import { FakeServer, newId } from '@/testing/fakeServer';
import { openPage } from '@/testing/openPage';
import { addShow, answer } from '@/testing/shows';

let server: FakeServer;
beforeEach(() => {
  server = new FakeServer();
  server.user = { id: 'ada', email: 'ada@example.com' };
});

const button = (name: string | RegExp) => screen.findByRole('button', { name });

test('the seller of a show sees its holds, and ends one after a confirmation', async () => {
  const { id } = addShow(server);
  const orderId = newId();
  answer(server, `GET /api/shows/${id}/holds`, [{ orderId, userId: 'ben', quantity: 4, expiresAt: '2047-06-01T12:00:00.000Z' }]);
  server.routes.set(`DELETE /api/orders/${orderId}/hold`, () => (answer(server, `GET /api/shows/${id}/holds`, []), { status: 204 }));
  const { user } = openPage(`/shows/${id}/manage?tab=unpaid`, server);
  await screen.findByText(/^4 places until/);
  await user.click(await button(`End the reservation of order ${orderId}`));
  expect(server.requests('DELETE')).toEqual([]);
  await user.click(await button('Cancel this order'));
  await screen.findByText('There are no unpaid reservations.');
});

test('the seller of a listing ends its hold', async () => {
  const order = server.addOrder(server.addTicket({ userId: 'ada' }), { userId: 'ben' });
  answer(server, `DELETE /api/orders/${order.id}/hold`, undefined, 204);
  const { user } = openPage('/selling', server);
  await user.click(await button('End the reservation: Concert'));
  await user.click(await button('Cancel the buyer’s order'));
  await waitFor(() => expect(server.requests('DELETE').map(({ path }) => path)).toEqual([`/api/orders/${order.id}/hold`]));
});

test.each(['seller', 'operator'])('the buyer reads that the %s ended the hold', async (who) => {
  const order = server.addOrder(server.addTicket());
  server.settle(order, 'cancelled', 'cancelled', `by_${who}`);
  openPage(`/orders/${order.id}`, server);
  await screen.findByText(`The ${who} ended the reservation`);
  screen.getByText(`Cancelled: by the ${who}`);
});

test.each([
  ['too_many_holds', 429],
  ['too_many_unpaid_places', 400],
])('%s is shown in the server’s words and not retried', async (code, status) => {
  server.failNext('POST /api/orders', { status, headers: { 'Retry-After': '1' }, body: { errors: [{ code, message: 'The limit, explained' }] } });
  const { user } = openPage(`/tickets/${server.addTicket().id}`, server);
  await user.click(await button('Buy for $20.00'));
  const notice = await screen.findByRole('alert');
  expect(notice).toHaveTextContent('The limit, explained');
  expect(within(notice).queryAllByRole('link', { name: 'My tickets' })).toHaveLength(status === 400 ? 1 : 0);
  expect(server.requests('POST /api/orders')).toHaveLength(1);
});

test('a withdrawal that waits for a hold is not reported as done', async () => {
  answer(server, `DELETE /api/tickets/${server.addTicket({ userId: 'ada' }).id}`, {}, 202);
  const { user } = openPage('/selling', server);
  await user.click(await button('Withdraw: Concert'));
  await user.click(await button('Withdraw the listing'));
  await screen.findByText(/It is withdrawn when the reservation ends/);
});

test('a suspended listing cannot be bought until the suspension is lifted', async () => {
  const { status: _status, ...ticket } = server.addTicket({ status: 'suspended' });
  const { feed } = openPage(`/tickets/${ticket.id}`, server);
  await screen.findByText('It is not for sale at the moment.');
  expect(screen.queryByRole('button', { name: /^Buy/ })).not.toBeInTheDocument();
  (await feed()).send({ seq: 3, subject: 'ticket:updated', data: { ...ticket, version: 1 } });
  await button('Buy for $20.00');
});
