import { act, screen, waitFor, within } from '@testing-library/react';
import { beforeEach, expect, test, vi } from 'vitest';
import { FakeServer } from '@/testing/fakeServer';
import { openPage } from '@/testing/openPage';

let server: FakeServer;
beforeEach(() => {
  server = new FakeServer();
  server.user = { id: 'ada', email: 'ada@example.com' };
});

test('buying leads to the order, with the time that is left', async () => {
  const ticket = server.addTicket({ title: 'Opera', price: 19.99 });
  const { user } = openPage(`/tickets/${ticket.id}`, server);
  await user.click(await screen.findByRole('button', { name: 'Buy for $19.99' }));
  expect(await screen.findByRole('timer')).toHaveTextContent(/^1[45]:\d\d$/);
  expect(window.location.pathname).toBe(`/orders/${server.orders[0]?.id}`);
});

test('a double click is one order', async () => {
  const ticket = server.addTicket();
  const { user } = openPage(`/tickets/${ticket.id}`, server);
  await user.dblClick(await screen.findByRole('button', { name: /^Buy/ }));
  await screen.findByRole('timer');
  const keys = server.requests('POST /api/orders').map((request) => request.headers.get('Idempotency-Key'));
  expect(new Set(keys).size).toBe(1);
  expect(server.orders).toHaveLength(1);
});

test('an answer that was lost is asked for again under the same key: one order', async () => {
  const ticket = server.addTicket();
  server.failNext('POST /api/orders', 'lost');
  server.failNext('POST /api/orders', { status: 503, body: { errors: [{ message: 'busy' }] } });
  const { user } = openPage(`/tickets/${ticket.id}`, server);
  await user.click(await screen.findByRole('button', { name: /^Buy/ }));
  expect(await screen.findByRole('timer')).toBeInTheDocument();
  const keys = server.requests('POST /api/orders').map((request) => request.headers.get('Idempotency-Key'));
  expect(keys).toHaveLength(3);
  expect(new Set(keys).size).toBe(1);
  expect(server.orders).toHaveLength(1);
});

test('the second buyer is told that someone else got it first', async () => {
  const ticket = server.addTicket();
  const { user } = openPage(`/tickets/${ticket.id}`, server);
  const button = await screen.findByRole('button', { name: /^Buy/ });
  server.change(ticket, { orderId: 'theirs' }, 'reserved');
  await user.click(button);
  expect(await screen.findByText('Someone else got it first')).toBeInTheDocument();
  expect(await screen.findByText(/It will be back on sale by/)).toBeInTheDocument();
});

test('a held ticket comes free before the eyes of the person who waits for it', async () => {
  const ticket = server.addTicket();
  server.change(ticket, { orderId: 'theirs' }, 'reserved');
  const { feed } = openPage(`/tickets/${ticket.id}`, server);
  expect(await screen.findByText(/in 15 minutes/)).toBeInTheDocument();
  delete ticket.orderId;
  server.change(ticket, {}, 'released');
  (await feed()).send({ seq: 9, subject: 'ticket:updated', data: { ...ticket } });
  expect(await screen.findByRole('button', { name: /^Buy/ })).toBeInTheDocument();
});

test('when a ticket may come free is told by this computer’s clock, also when it is a day slow', async () => {
  const ticket = server.addTicket();
  server.change(ticket, { orderId: 'theirs' }, 'reserved');
  const day_ms = 86_400_000;
  for (const entry of server.ticketHistory.get(ticket.id) ?? []) entry.at = new Date(Date.now() + day_ms).toISOString();
  openPage(`/tickets/${ticket.id}`, server, { serverTime: new Date(Date.now() + day_ms).toISOString() });
  expect(await screen.findByText(/back on sale by \d+:\d\d [AP]M \(in 15 minutes\)/)).toBeInTheDocument();
});

test('the paper trail tells what happened, in order', async () => {
  const ticket = server.addTicket({ price: 20 });
  server.change(ticket, { price: 15 }, 'edited');
  server.change(ticket, { orderId: 'theirs' }, 'reserved');
  server.change(ticket, {}, 'sold');
  openPage(`/tickets/${ticket.id}`, server);
  const trail = await screen.findByRole('region', { name: 'Paper trail' });
  await waitFor(() =>
    expect(within(trail).getAllByRole('listitem').map((item) => item.children[0]?.textContent)).toEqual([
      'Listed for $20.00',
      'Price $20.00 → $15.00',
      'Reserved for a buyer',
      'Sold',
    ]),
  );
  expect(await screen.findByText('This ticket is sold')).toBeInTheDocument();
});

test('my own ticket offers a change instead of a purchase', async () => {
  const ticket = server.addTicket({ userId: 'ada' });
  openPage(`/tickets/${ticket.id}`, server);
  expect(await screen.findByRole('link', { name: 'Change title or price' })).toBeInTheDocument();
  expect(screen.queryByRole('button', { name: /^Buy/ })).not.toBeInTheDocument();
});

test('who is not signed in is led to it and back', async () => {
  server.user = null;
  const ticket = server.addTicket();
  const { user } = openPage(`/tickets/${ticket.id}`, server);
  await user.click(await screen.findByRole('link', { name: 'Sign in to buy' }));
  await user.type(await screen.findByLabelText('E-mail'), 'ada@example.com');
  await user.type(screen.getByLabelText('Password'), 'secret');
  await user.click(screen.getByRole('button', { name: 'Sign in' }));
  expect(await screen.findByRole('button', { name: /^Buy/ })).toBeInTheDocument();
  expect(window.location.pathname).toBe(`/tickets/${ticket.id}`);
});

/** An answer that is on its way until `arrive` is called. */
function slow(match: string): () => void {
  let arrive = () => undefined as void;
  server.failNext(match, new Promise((resolve) => (arrive = resolve)));
  return () => arrive();
}

test('that my own purchase has the ticket is not told as somebody else’s, however slow its answer is', async () => {
  const ticket = server.addTicket();
  const { user, feed } = openPage(`/tickets/${ticket.id}`, server);
  const buy = await screen.findByRole('button', { name: /^Buy/ });
  (await feed()).open();
  const arrive = slow('POST /api/orders');
  await user.click(buy);
  await waitFor(() => expect(server.orders).toHaveLength(1));
  (await feed()).send({ seq: 3, subject: 'ticket:updated', data: { ...ticket } });
  await waitFor(() => expect(server.requests(`GET /api/tickets/${ticket.id}/history`).length).toBeGreaterThan(1)); // it was heard
  expect(screen.getByRole('button', { name: 'Reserving it…' })).toBeInTheDocument();
  expect(screen.queryByText('Someone is buying this ticket')).not.toBeInTheDocument();
  arrive();
  expect(await screen.findByRole('timer')).toBeInTheDocument();
});

test('an answer that comes when somebody else is signed in leads nobody to the order', async () => {
  const ticket = server.addTicket();
  const { user } = openPage(`/tickets/${ticket.id}`, server);
  const buy = await screen.findByRole('button', { name: /^Buy/ });
  const arrive = slow('POST /api/orders');
  await user.click(buy);
  await waitFor(() => expect(server.orders).toHaveLength(1));
  server.user = { id: 'bela', email: 'bela@example.com' };
  act(() => void window.dispatchEvent(new Event('focus')));
  await screen.findByTitle('Signed in as bela@example.com');
  const places = vi.spyOn(window.history, 'pushState');
  arrive();
  await user.click(screen.getByRole('link', { name: 'Sell' })); // some time later
  await screen.findByRole('heading', { name: 'Overview' });
  expect(places.mock.calls.map(([, , to]) => to)).toEqual(['/office']);
});

test('bought in another tab: this one leads to the order, and speaks of nobody else', async () => {
  const ticket = server.addTicket();
  const { user } = openPage(`/tickets/${ticket.id}`, server);
  const buy = await screen.findByRole('button', { name: /^Buy/ });
  const order = server.addOrder(ticket);
  await user.click(buy);
  expect(await screen.findByRole('link', { name: 'Go to my order' })).toHaveAttribute('href', `/orders/${order.id}`);
  expect(screen.queryByText('Someone else got it first')).not.toBeInTheDocument();
});

test('who came too late is told nothing of that once the ticket is free again', async () => {
  const ticket = server.addTicket();
  const { user, feed } = openPage(`/tickets/${ticket.id}`, server);
  const buy = await screen.findByRole('button', { name: /^Buy/ });
  server.change(ticket, { orderId: 'theirs' }, 'reserved');
  await user.click(buy);
  await screen.findByText('Someone else got it first');
  delete ticket.orderId;
  server.change(ticket, {}, 'released');
  (await feed()).send({ seq: 9, subject: 'ticket:updated', data: { ...ticket } });
  expect(await screen.findByRole('button', { name: /^Buy/ })).toBeInTheDocument();
  expect(screen.queryByRole('alert')).not.toBeInTheDocument();
});

test('a price that changed between looking and clicking is told before anything is paid', async () => {
  const ticket = server.addTicket({ price: 20 });
  const { user } = openPage(`/tickets/${ticket.id}`, server);
  const buy = await screen.findByRole('button', { name: 'Buy for $20.00' });
  server.change(ticket, { price: 35 }, 'edited');
  await user.click(buy);
  expect(await screen.findByText('It costs $35.00 now')).toBeInTheDocument();
  expect(window.location.pathname).toBe(`/tickets/${ticket.id}`);
  await user.click(await screen.findByRole('link', { name: 'Go to my order' }));
  expect(await screen.findByRole('button', { name: 'Pay $35.00' })).toBeInTheDocument();
});

test('a title that changed between looking and clicking is told as well', async () => {
  const ticket = server.addTicket({ title: 'Front row' });
  const { user } = openPage(`/tickets/${ticket.id}`, server);
  const buy = await screen.findByRole('button', { name: /^Buy/ });
  server.change(ticket, { title: 'Back row' }, 'edited');
  await user.click(buy);
  expect(await screen.findByText(/It is called .*Back row.* now/)).toBeInTheDocument();
  expect(screen.getByText(/It was .*Front row.* when you clicked/)).toBeInTheDocument();
  expect(window.location.pathname).toBe(`/tickets/${ticket.id}`);
});

test('a purchase whose answer was lost, and which ended since, is not what a new click gets', async () => {
  const ticket = server.addTicket();
  server.failNext('POST /api/orders', 'lost');
  server.failNext('POST /api/orders', { status: 429, body: { errors: [{ message: 'Too many requests' }] }, headers: { 'Retry-After': '30' } });
  const { user, feed } = openPage(`/tickets/${ticket.id}`, server);
  await user.click(await screen.findByRole('button', { name: /^Buy/ }));
  expect(await screen.findByText('Too many attempts. Try again in 30 seconds.')).toBeInTheDocument();
  const [lost] = server.orders;
  delete ticket.orderId;
  server.change(ticket, {}, 'released'); // it ran out of time
  (await feed()).send({ seq: 9, subject: 'ticket:updated', data: { ...ticket } });
  await waitFor(() => expect(server.requests(`GET /api/tickets/${ticket.id}/history`).length).toBeGreaterThan(1));
  await user.click(await screen.findByRole('button', { name: /^Buy/ }));
  await screen.findByRole('timer');
  expect(window.location.pathname).not.toBe(`/orders/${lost?.id}`);
  expect(server.orders).toHaveLength(2);
});

/** As browsers translate a page: every text makes room for an element of theirs. */
function translate(root: Node) {
  for (const node of [...root.childNodes]) {
    if (node.nodeType !== Node.TEXT_NODE) translate(node);
    else if (node.textContent?.trim() && node.parentNode?.nodeName !== 'FONT') {
      const font = document.createElement('font');
      node.parentNode?.replaceChild(font, node);
      font.textContent = `¡${node.textContent}!`;
    }
  }
}

test('a page that the browser translates can be bought from', async () => {
  const ticket = server.addTicket({ title: 'Opera', price: 20 });
  const { user } = openPage(`/tickets/${ticket.id}`, server);
  await screen.findByRole('button', { name: /^Buy/ });
  translate(document.body);
  const arrive = slow('POST /api/orders');
  await user.click(screen.getByRole('button', { name: '¡Buy for $20.00!' }));
  expect(await screen.findByRole('button', { name: 'Reserving it…' })).toBeInTheDocument();
  arrive();
  await screen.findByRole('timer');
  translate(document.body);
  await user.click(screen.getByRole('radio', { name: /Refused/ }));
  await user.click(screen.getByRole('button', { name: '¡Pay $20.00!' }));
  await screen.findByText('The payment did not go through');
  translate(document.body);
  await user.click(screen.getByRole('radio', { name: /Visa/ }));
  await user.click(screen.getByRole('button', { name: /Pay \$20.00/ }));
  expect(await screen.findByText('It is yours')).toBeInTheDocument();
});
