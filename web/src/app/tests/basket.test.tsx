// Paying through a basket: several orders, gift cards, exchanges and seasons.
import { cleanup, screen, waitFor, within } from '@testing-library/react';
import { beforeEach, expect, test } from 'vitest';
import { addToBasket } from '@/lib/basket';
import { keepGuestToken } from '@/lib/guest';
import type { Order, Schemas } from '@/lib/schema';
import { FakeServer, newId, saleOf } from '@/testing/fakeServer';
import { openPage } from '@/testing/openPage';
import { addShow, answer, passOf } from '@/testing/shows';

type BasketForm = Schemas['BasketForm'];

const good_code = 'ABCD-EFGH-JKMN-PQRS';
let server: FakeServer;
let closed: Order | undefined;

const refusal = (status: number, field: string, message: string) => ({
  status,
  body: { errors: [{ field, message }] },
});
const sentTo = (path: string): unknown[] =>
  server.seen
    .filter((each) => each.method === 'POST' && each.path === path)
    .map(({ body }) => body);

beforeEach(() => {
  server = new FakeServer();
  server.user = { id: 'kim', email: 'kim@example.com' };
  closed = undefined;
  answer(server, 'GET /api/sellers/ada/offers', {
    baskets: true,
    takesGiftCards: true,
    giftCards: true,
    seasons: [],
  });
  server.routes.set('POST /api/baskets/quotes', ({ body }) => {
    const { orders, giftCards = [] } = body as BasketForm;
    const refused = orders.findIndex(({ id }) => id === closed?.id);
    if (refused >= 0) return refusal(409, `orders[${refused}]`, 'The sale has ended');
    if (giftCards.some(({ code }) => code !== good_code))
      return refusal(400, 'giftCards[0]', 'This gift card is not known');
    const total = server.orders.reduce(
      (sum, order) => sum + (orders.some(({ id }) => id === order.id) ? order.ticket.price : 0),
      0,
    );
    const uses = giftCards.map(() => ({ amount: Math.min(total, 25), balance: 25 }));
    return {
      status: 200,
      body: {
        total,
        credit: 0,
        fee: 0,
        excess: 0,
        due: total - (uses[0]?.amount ?? 0),
        giftCards: uses,
      },
    };
  });
  server.routes.set('POST /api/baskets', ({ body }) => {
    const paid = server.orders.filter((order) =>
      (body as BasketForm).orders.some(({ id }) => id === order.id),
    );
    for (const order of paid) server.settle(order, 'complete', 'paid');
    return { status: 201, body: { orderId: newId() } };
  });
});

const reserve = (title: string, price: number, over: Partial<Order> = {}): Order =>
  server.addOrder(server.addTicket({ title, price }), {
    showId: addShow(server, { title }).id,
    ...over,
  });

function putAside(order: Order, sellerId = 'ada'): Order {
  addToBasket({ id: order.id, sellerId, userId: order.userId, until: order.expiresAt });
  return order;
}

const rowOf = async (title: string): Promise<HTMLElement> =>
  (await screen.findByRole('link', { name: title })).closest('li') as HTMLElement;

test('a refusal stands at its order, and the rest is paid once that is removed', async () => {
  const faust = putAside(reserve('Faust', 20));
  closed = putAside(reserve('Medea', 30));
  const { user } = openPage('/basket', server);
  await within(await rowOf('Medea')).findByText('The sale has ended');
  expect(screen.queryByRole('button', { name: /^Pay/ })).toBeNull();
  await user.click(screen.getByRole('button', { name: 'Remove Medea' }));
  await user.click(screen.getByRole('button', { name: 'Yes, let it go' }));
  await user.click(await screen.findByRole('button', { name: 'Pay $20.00' }));
  await screen.findByText('The tickets are yours');
  expect(closed.status).toBe('cancelled');
  expect(sentTo('/api/baskets')).toEqual([
    { orders: [{ id: faust.id }], giftCards: [], due: 20, token: 'tok_visa' },
  ]);
  await waitFor(() => expect(screen.queryByRole('link', { name: /^Basket/ })).toBeNull());
});

test('an expired order is named and left out, and another seller’s is paid separately', async () => {
  putAside(reserve('Elsewhere', 5), 'bela');
  putAside(reserve('Faust', 20));
  server.settle(putAside(reserve('Medea', 30)), 'cancelled', 'cancelled', 'expired');
  openPage('/basket', server);
  await screen.findByRole('button', { name: 'Pay $20.00' });
  expect(await rowOf('Medea')).toHaveTextContent('it is left out of the payment');
  expect(screen.getByRole('main')).toHaveTextContent('1 more order needs a separate payment');
  await screen.findByRole('link', { name: 'Basket (2)' });
});

test('the basket of one account is not shown to another', async () => {
  putAside(reserve('Faust', 20));
  server.user = { id: 'bela', email: 'bela@example.com' };
  openPage('/basket', server);
  await screen.findByText('Your basket is empty');
});

test('a wrong code stays in its field, and a gift card that covers the total needs no other card', async () => {
  const order = reserve('Faust', 20);
  const { user } = openPage(`/orders/${order.id}`, server);
  await user.click(await screen.findByRole('button', { name: 'Use a gift card' }));
  const field = await screen.findByLabelText('Gift card code');
  await user.type(field, `${good_code}X{Enter}`);
  await waitFor(() => expect(field).toHaveAccessibleDescription('This gift card is not known'));
  await user.type(field, '{Backspace}{Enter}');
  await screen.findByText('$20.00 is used, and $5.00 stays on it.');
  expect(screen.queryByText('Pick a pretend card')).toBeNull();
  await user.click(screen.getByRole('button', { name: 'Complete the purchase' }));
  await screen.findByText('It is yours');
  expect(sentTo('/api/baskets')).toEqual([
    { orders: [{ id: order.id }], giftCards: [{ code: good_code }], due: 0 },
  ]);
});

test('a page loaded during a basket’s challenge resumes it, and paying another way ends only the basket', async () => {
  const order = putAside(reserve('Faust', 20, { status: 'awaiting:payment' }));
  const basketId = newId();
  answer(server, `GET /api/orders/${order.id}/payment`, saleOf(order, { basketId }));
  answer(
    server,
    `GET /api/orders/${basketId}/payment`,
    saleOf(order, { payment: { id: newId(), status: 'requires_action', clientSecret: 'secret' } }),
  );
  server.routes.set(`DELETE /api/orders/${basketId}`, () => {
    server.settle(order, 'created', 'payment_declined');
    return { status: 204 };
  });
  const { user } = openPage('/basket', server);
  await screen.findByText('Sandbox bank');
  await user.click(screen.getByRole('button', { name: 'Pay another way' }));
  await screen.findByRole('button', { name: 'Pay $20.00' });
});

test.each([false, true])(
  'an exchange is offered unless the order is a resale: %s',
  async (resale) => {
    const show = addShow(server, { exchangeHoursBefore: 0 });
    const order = reserve('Faust', 20, { status: 'complete', showId: show.id });
    answer(server, `GET /api/orders/${order.id}/payment`, saleOf(order, { resale }));
    answer(server, `GET /api/orders/${order.id}/tickets`, [passOf({ orderId: order.id })]);
    openPage(`/orders/${order.id}`, server);
    await screen.findByText(/ABCD-2345/);
    await waitFor(() => expect(server.requests(`GET /api/shows/${show.id}`)).not.toEqual([]));
    await waitFor(() =>
      expect(screen.queryAllByRole('button', { name: 'Exchange tickets' })).toHaveLength(
        resale ? 0 : 1,
      ),
    );
  },
);

test('a guest’s exchange names the old tickets, and keeps the guest’s details and answers', async () => {
  server.user = null;
  const old = reserve('Faust', 20, { status: 'complete' });
  const contact = { name: 'Kim Lee', email: 'kim@example.com' };
  keepGuestToken(old.id, 'old token');
  answer(server, `GET /api/orders/${old.id}/payment`, saleOf(old, { contact }));
  answer(server, 'POST /api/guests', { token: 'visitor' });
  answer(server, 'POST /api/guests/orders', { orderId: newId(), token: 'new token' }, 201);
  const show = addShow(server, {
    questions: [{ id: 'meal', kind: 'text', text: 'Meal', required: true, perTicket: false }],
  });
  answer(server, `GET /api/shows/${show.id}/availability`, {
    cursor: 'c',
    version: 1,
    status: 'on_sale',
    categories: [9],
  });
  const { user } = openPage(`/shows/${show.id}?exchange=${old.id}.${old.ticket.id}`, server);
  await user.click(await screen.findByRole('button', { name: 'One more: Floor' }));
  await user.click(await screen.findByRole('button', { name: 'Reserve, and see the difference' }));
  await waitFor(() => expect(sentTo('/api/guests/orders')).toHaveLength(1));
  expect(sentTo('/api/guests/orders')[0]).toMatchObject({
    ...contact,
    exchange: { orderId: old.id, ticketIds: [old.ticket.id], token: 'old token' },
  });
  expect(sentTo('/api/guests/orders')[0]).not.toHaveProperty('answers');
});

test.each([
  [24, 1],
  [undefined, 0],
  [1_000_000, 0],
])(
  'with returns until %s hours before, a season has %i way to go back whole',
  async (returnHoursBefore, ways) => {
    const showId = addShow(server, { returnHoursBefore }).id;
    const nights = ['Faust', 'Medea'].map((title) =>
      reserve(title, 20, { status: 'complete', seasonId: 'autumn', showId }),
    );
    const [first] = nights as [Order];
    answer(
      server,
      `GET /api/orders/${first.id}/payment`,
      saleOf(first, {
        season: { id: 'autumn', name: 'Autumn', total: 40, orderIds: nights.map(({ id }) => id) },
      }),
    );
    openPage(`/orders/${first.id}`, server);
    await screen.findByRole('link', { name: 'Medea' });
    await waitFor(() =>
      expect(
        screen.queryAllByRole('button', { name: 'Return the whole season ticket' }),
      ).toHaveLength(ways),
    );
  },
);

test.each([
  ['valid', {}, 'Autumn', /Season ticket for 2 datesOn this page: .Faust.*\$40\.00/],
  ['gone', { ticketStatus: 'void' }, 'Faust', /\$20\.00/],
] as [string, Partial<Order>, string, RegExp][])(
  'a season’s night that is %s has the right heading when it is opened later',
  async (_, over, heading, facts) => {
    const paid = { status: 'complete', seasonId: 'autumn', seasonName: 'Autumn' } as const;
    const faust = reserve('Faust', 20, { ...paid, ...over });
    const orderIds = [faust.id, reserve('Medea', 20, paid).id];
    const season = { id: 'autumn', name: 'Autumn', total: 40, orderIds };
    answer(server, `GET /api/orders/${faust.id}/payment`, saleOf(faust, { season }));
    openPage(`/orders/${faust.id}`, server);
    await screen.findByRole('link', { name: 'Medea' });
    expect(
      screen.getByRole('heading', { level: 1, name: heading }).closest('article'),
    ).toHaveTextContent(facts);
  },
);

test('a gift card moves on when the basket’s first order is removed, and is forgotten once paid', async () => {
  putAside(reserve('Faust', 20));
  putAside(reserve('Medea', 30));
  const { user } = openPage('/basket', server);
  await user.click(await screen.findByRole('button', { name: 'Use a gift card' }));
  await user.type(await screen.findByLabelText('Gift card code'), `${good_code}{Enter}`);
  await screen.findByRole('button', { name: 'Pay $25.00' });
  await user.click(screen.getByRole('button', { name: 'Remove Faust' }));
  await user.click(screen.getByRole('button', { name: 'Yes, let it go' }));
  await user.click(await screen.findByRole('button', { name: 'Pay $5.00' }));
  await screen.findByText('The tickets are yours');
  await waitFor(() => expect(JSON.stringify({ ...sessionStorage })).not.toContain(good_code));
});

test.each(['/basket', '/orders/ID'])(
  'a gift card stays applied when %s is loaded again, and is forgotten once paid',
  async (page) => {
    const path = page.replace('ID', putAside(reserve('Faust', 30)).id);
    const before = openPage(path, server);
    await before.user.click(await screen.findByRole('button', { name: 'Use a gift card' }));
    await before.user.type(await screen.findByLabelText('Gift card code'), `${good_code}{Enter}`);
    await screen.findByRole('button', { name: 'Pay $5.00' });
    cleanup();

    const { user } = openPage(path, server);
    const pay = await screen.findByRole('button', { name: 'Pay $5.00' });
    const quotes = sentTo('/api/baskets/quotes').length;
    await user.click(pay);
    await screen.findByText(/^(The tickets are|It is) yours$/);
    expect(sentTo('/api/baskets/quotes')).toHaveLength(quotes);
    await waitFor(() => expect(JSON.stringify({ ...sessionStorage })).not.toContain(good_code));
  },
);

test('a basket’s own page has its orders, how it was paid, and what was refunded', async () => {
  const faust = reserve('Faust', 30, { status: 'complete' });
  const basket = server.addOrder(server.addTicket(), { status: 'complete', tickets: [] });
  const parts: Schemas['BasketPart'][] = [
    { kind: 'order', orderId: faust.id, amount: 30, returned: 10 },
    { kind: 'gift_card', orderId: newId(), amount: 25, returned: 10 },
  ];
  answer(
    server,
    `GET /api/orders/${basket.id}/payment`,
    saleOf(basket, { items: [], total: 5, basket: { excess: 0, parts } }),
  );
  openPage(`/orders/${basket.id}`, server);
  expect(await rowOf('Faust')).toHaveTextContent('$10.00 of it was refunded.');
  expect(screen.getByRole('main')).toHaveTextContent(
    'Total$30.00From gift cards-$25.00Paid online$5.00',
  );
  expect(screen.getByRole('link', { name: 'Download all as PDF' })).toHaveAttribute(
    'href',
    `/api/orders/${basket.id}/tickets.pdf`,
  );
  expect(server.requests(`GET /api/orders/${basket.id}/tickets`)).toEqual([]);
});
