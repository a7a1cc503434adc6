// After a command: where the keyboard is, what is said, and that nothing is claimed that is not so.
import { screen, waitFor, within } from '@testing-library/react';
import { beforeEach, expect, test } from 'vitest';
import { FakeServer } from '@/testing/fakeServer';
import { openPage } from '@/testing/openPage';

let server: FakeServer;
beforeEach(() => {
  server = new FakeServer();
  server.user = { id: 'ada', email: 'ada@example.com' };
});

const live = () => document.querySelector('p[role=status].visually-hidden')?.textContent ?? '';

test('after paying the focus is on what came of it, and it is announced', async () => {
  const order = server.addOrder(server.addTicket());
  const { user } = openPage(`/orders/${order.id}`, server);
  await user.click(await screen.findByRole('button', { name: 'Pay $20.00' }));
  const notice = (await screen.findByText('It is yours')).parentElement;
  await waitFor(() => expect(notice).toHaveFocus());
  await waitFor(() => expect(live()).toContain('Payment received'));
});

test.each([
  ['Passed on', ['transferred']],
  ['Resold', ['resold']],
  ['You still have 1 of 3 tickets', ['valid', 'transferred', 'void']],
])('a paid order says "%s" when its tickets are %j', async (title, statuses) => {
  const order = server.addOrder(server.addTicket(), { status: 'complete' });
  const body = statuses.map((status) => ({ ...server.addTicket(), orderId: order.id, status }));
  server.routes.set(`GET /api/orders/${order.id}/tickets`, () => ({ status: 200, body }));
  openPage(`/orders/${order.id}`, server);
  await screen.findByText(title, { selector: '[role=status] p' });
  expect(screen.queryByText('It is yours')).not.toBeInTheDocument();
});

test('after a decline the focus is on why, and the next try starts there', async () => {
  const order = server.addOrder(server.addTicket());
  const { user } = openPage(`/orders/${order.id}`, server);
  await user.click(await screen.findByRole('radio', { name: /Refused/ }));
  await user.click(screen.getByRole('button', { name: 'Pay $20.00' }));
  const notice = (await screen.findByText('The payment did not go through')).parentElement;
  await waitFor(() => expect(notice).toHaveFocus());
  expect(notice).toHaveAttribute('role', 'alert');
  await user.tab();
  expect(screen.getByRole('radio', { name: /Refused/ })).toHaveFocus();
});

test('what expires under one’s eyes is announced, and does not take the focus from where one is', async () => {
  const order = server.addOrder(server.addTicket());
  const { feed } = openPage(`/orders/${order.id}`, server);
  await screen.findByRole('timer');
  const brand = screen.getByRole('link', { name: /Usher/ });
  brand.focus();
  server.settle(order, 'cancelled', 'cancelled', 'expired');
  (await feed()).send({ seq: 3, subject: 'order:cancelled', data: { id: order.id, version: 1, ticket: { id: order.ticket.id } } });
  await waitFor(() => expect(live()).toContain('The order has expired'));
  expect(brand).toHaveFocus();
});

test('nobody reads or hears that nothing was charged when nobody knows', async () => {
  const order = server.addOrder(server.addTicket(), { status: 'awaiting:payment', version: 1 });
  const { feed } = openPage(`/orders/${order.id}`, server);
  await screen.findByText('Your card is being charged');
  server.settle(order, 'cancelled', 'cancelled', 'payment_unclear');
  (await feed()).send({ seq: 3, subject: 'order:cancelled', data: { id: order.id, version: 1, ticket: { id: order.ticket.id } } });
  await waitFor(() => expect(live()).toContain('The order has been cancelled'));
  expect(live()).not.toContain('charged');
  expect(await screen.findByText('No word from the bank')).toBeInTheDocument();
  expect(screen.getByText(/If you were charged, you will be refunded\./)).toBeInTheDocument();
});

test.each(['settled_by_operator', 'refund_due'] as const)('after %s an order that has ended does not claim that nothing was charged', async (event) => {
  const order = server.addOrder(server.addTicket());
  if (event === 'settled_by_operator') server.settle(order, 'created', event);
  server.settle(order, 'cancelled', 'cancelled', 'by_buyer');
  if (event === 'refund_due') server.settle(order, 'cancelled', event);
  openPage(`/orders/${order.id}`, server);
  expect(await screen.findByText(/If you were charged, you will be refunded\./)).toBeInTheDocument();
  expect(screen.queryByText(/You were not charged/)).not.toBeInTheDocument();
});

test('an order that the operator ended does not link to a listing that may be gone', async () => {
  const order = server.addOrder(server.addTicket());
  server.settle(order, 'cancelled', 'cancelled', 'by_operator');
  openPage(`/orders/${order.id}`, server);
  expect(await screen.findByText('The operator ended the reservation')).toBeInTheDocument();
  expect(screen.queryByRole('link', { name: 'Look at the ticket again' })).not.toBeInTheDocument();
});

test('a button that vanishes with what it did leaves the focus on the heading', async () => {
  const { user } = openPage('/?q=zzz', server);
  await user.click(await screen.findByRole('button', { name: 'Show all tickets' }));
  await waitFor(() => expect(screen.getByRole('heading', { level: 1 })).toHaveFocus());
});

test('a page with nothing but a notice has a heading that takes the focus', async () => {
  const { user } = openPage('/', server, { tickets: { rows: [], next: null } });
  await user.click(screen.getByRole('button', { name: 'Sign out' }));
  await waitFor(() => expect(screen.getByRole('heading', { level: 1 })).toHaveFocus());
});

test('the heading of a page that takes its time has the focus once it is there', async () => {
  const ticket = server.addTicket({ title: 'Opera' });
  const { user } = openPage('/', server, { tickets: { rows: [ticket], next: null } });
  let arrive = () => undefined as void;
  server.failNext(`GET /api/tickets/${ticket.id}`, new Promise((resolve) => (arrive = resolve)));
  await user.click(screen.getByRole('link', { name: 'Opera' }));
  await waitFor(() => expect(server.requests(`GET /api/tickets/${ticket.id}`).length).toBeGreaterThan(0));
  arrive();
  await waitFor(() => expect(screen.getByRole('heading', { level: 1, name: 'Opera' })).toHaveFocus());
});

test('listing, changing, reserving, signing in and out are announced', async () => {
  const { user } = openPage('/tickets/new', server);
  await user.type(await screen.findByLabelText('What is it for?'), 'Opera');
  await user.type(screen.getByLabelText('Price'), '12');
  await user.click(screen.getByRole('button', { name: 'List it for sale' }));
  await waitFor(() => expect(live()).toContain('Your ticket is for sale'));
  await user.click(await screen.findByRole('link', { name: 'Change title or price' }));
  await user.click(await screen.findByRole('button', { name: 'Save' }));
  await waitFor(() => expect(live()).toContain('Your ticket has been changed'));
  await user.click(screen.getByRole('button', { name: 'Sign out' }));
  await waitFor(() => expect(live()).toContain('You have been signed out'));

  await user.click(await screen.findByRole('link', { name: 'Opera' }));
  await user.click(await screen.findByRole('link', { name: 'Sign in to buy' }));
  await user.type(await screen.findByLabelText('E-mail'), 'bela@example.com');
  await user.type(screen.getByLabelText('Password'), 'secret');
  await user.click(screen.getByRole('button', { name: 'Sign in' }));
  await waitFor(() => expect(live()).toContain('Signed in as bela@example.com'));
  await user.click(await screen.findByRole('button', { name: /^Buy/ }));
  await waitFor(() => expect(live()).toContain('It is reserved for you for 15 minutes'));
});

test('what others do to the ticket that one looks at is announced, and its countdown is not', async () => {
  const ticket = server.addTicket({ price: 20 });
  const { feed } = openPage(`/tickets/${ticket.id}`, server);
  await screen.findByRole('button', { name: 'Buy for $20.00' });
  const changed = async (seq: number) => (await feed()).send({ seq, subject: 'ticket:updated', data: { ...ticket } });
  server.change(ticket, { price: 35 }, 'edited');
  await changed(1);
  await waitFor(() => expect(live()).toContain('For sale for $35.00'));
  server.change(ticket, { orderId: 'theirs' }, 'reserved');
  await changed(2);
  await waitFor(() => expect(live()).toContain('A buyer has reserved it'));
  const left = await screen.findByText(/in 15 minutes/);
  expect(left.closest('[aria-live], [role=status]')).toHaveAttribute('aria-live', 'off');
  server.change(ticket, {}, 'sold');
  await changed(3);
  await waitFor(() => expect(live()).toContain('It has been sold'));
});

test('who holds too many tickets is shown the way to them', async () => {
  const ticket = server.addTicket();
  server.failNext('POST /api/orders', { status: 400, body: { errors: [{ message: 'Too many', code: 'too_many_reservations' }] } });
  const { user } = openPage(`/tickets/${ticket.id}`, server);
  await user.click(await screen.findByRole('button', { name: /^Buy/ }));
  expect(within(await screen.findByRole('alert')).getByRole('link', { name: 'My tickets' })).toHaveAttribute('href', '/my-tickets');
});

test('without a line nothing is said to be happening', async () => {
  const ticket = server.addTicket();
  const { user, feed } = openPage(`/tickets/${ticket.id}`, server);
  const buy = await screen.findByRole('button', { name: /^Buy/ });
  (await feed()).fail();
  server.failNext('POST /api/orders', 'never');
  await user.click(buy);
  expect(await screen.findByRole('button', { name: 'Waiting for the connection' })).toBeInTheDocument();
  expect(screen.queryByText('Reserving it…')).not.toBeInTheDocument();
});

test('a payment without a line is not called a charge', async () => {
  const order = server.addOrder(server.addTicket());
  const { user, feed } = openPage(`/orders/${order.id}`, server);
  const pay = await screen.findByRole('button', { name: 'Pay $20.00' });
  (await feed()).fail();
  server.failNext('POST /api/payments', 'never');
  await user.click(pay);
  expect(await screen.findByRole('heading', { name: 'Waiting for the connection' })).toBeInTheDocument();
  expect(screen.queryByText('Your card is being charged')).not.toBeInTheDocument();
});

test('a refusal that has a code of its own is told in its own words', async () => {
  const ticket = server.addTicket();
  const message = 'You hold 10 tickets that are not paid yet';
  server.failNext('POST /api/orders', { status: 400, body: { errors: [{ message, code: 'too_many_reservations' }] } });
  const { user } = openPage(`/tickets/${ticket.id}`, server);
  await user.click(await screen.findByRole('button', { name: /^Buy/ }));
  expect(await screen.findByText(message)).toBeInTheDocument();
  expect(screen.queryByText('Someone else got it first')).not.toBeInTheDocument();
});

test('a code is believed before a status, a status where there is no code', async () => {
  const ticket = server.addTicket();
  const { user } = openPage(`/tickets/${ticket.id}`, server);
  const buy = await screen.findByRole('button', { name: /^Buy/ });
  server.change(ticket, { orderId: 'theirs' }, 'reserved');
  server.failNext('POST /api/orders', { status: 400, body: { errors: [{ message: 'Taken', code: 'ticket_reserved' }] } });
  await user.click(buy);
  expect(await screen.findByText('Someone else got it first')).toBeInTheDocument();
});

test('my tickets are all there, also those of which the server gives only so many at once', async () => {
  const [first, second] = [server.addTicket({ title: 'Oldest' }), server.addTicket({ title: 'Newest' })];
  const rest = { Link: '</api/tickets/mine?limit=200&after=oldest>; rel="next"' };
  server.failNext('GET /api/tickets/mine', { status: 200, body: [first], headers: rest });
  server.failNext('GET /api/tickets/mine', { status: 200, body: [second] });
  openPage('/selling', server);
  await screen.findByRole('heading', { name: 'Newest' });
  expect(screen.getByRole('heading', { name: 'Oldest' })).toBeInTheDocument();
  expect(server.requests('GET /api/tickets/mine')[1]?.query.get('after')).toBe('oldest');
});

test('my tickets: what I bought and what I sell stand apart', async () => {
  const paid = server.addOrder(server.addTicket({ title: 'Bought One' }));
  server.settle(paid, 'complete', 'paid');
  const gone = server.addOrder(server.addTicket({ title: 'Let Go' }));
  server.settle(gone, 'cancelled', 'cancelled', 'by_buyer');
  server.addOrder(server.addTicket({ title: 'Unpaid One' }));
  server.addTicket({ title: 'Sold by Me', userId: 'ada' });
  const { user } = openPage('/', server, { tickets: { rows: [], next: null } });
  await user.click(screen.getByRole('link', { name: 'My tickets' }));
  await screen.findByRole('heading', { name: 'Bought One' });
  const section = (name: string) => screen.getByRole('region', { name });
  const titles = (name: string) => [...section(name).querySelectorAll('article h2')].map((heading) => heading.textContent);
  expect(titles('Waiting for payment')).toEqual(['Unpaid One']);
  expect(titles('Bought')).toEqual(['Bought One']);
  expect(screen.queryByText('Sold by Me')).not.toBeInTheDocument();
  await user.click(screen.getByRole('link', { name: 'Sell' }));
  await user.click(screen.getByRole('link', { name: 'Listings' }));
  await screen.findByRole('heading', { name: 'Sold by Me' });
  expect(screen.getAllByRole('article')).toHaveLength(1);
});
