// The basket at the counter when something goes wrong.
import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import type { Sale } from '@/lib/schema';
import { writeStored } from '@/lib/storage';
import { addCounterSale, bodiesOf, refuseNext, type Venue, venueFor } from '@/testing/office';
import { answer } from '@/testing/shows';

const [quotes, baskets] = ['POST /api/baskets/quotes', 'POST /api/baskets'];
const button = (name: string | RegExp) => screen.findByRole('button', { name });

function withBasket(): Venue & { orders: [Sale, Sale] } {
  const venue = venueFor('box_office');
  const unpaid = (): Sale => addCounterSale(venue, { orderStatus: 'created', needsBasket: true });
  const orders: [Sale, Sale] = [unpaid(), unpaid()];
  writeStored(
    'session',
    `usher:counter-basket:ada:${venue.theatre.id}`,
    orders.map(({ orderId }) => orderId),
  );
  answer(venue.server, quotes, {
    total: 22,
    credit: 0,
    fee: 0,
    due: 22,
    excess: 0,
    orders: [],
    giftCards: [],
  });
  return { ...venue, orders };
}

test('an order that cannot be paid is named at its line, and the rest of the basket stays', async () => {
  const { server, open, orders } = withBasket();
  const [kept, closed] = orders;
  refuseNext(
    server,
    quotes,
    { code: 'basket_refused', field: 'orders[1]', message: 'Gala is cancelled' },
    409,
  );
  answer(server, `DELETE /api/orders/${closed.orderId}/hold`, {});
  const { user } = open('/box-office');
  const line = (await screen.findByText('Gala is cancelled')).closest('li');
  expect(await button('Take the payment')).toBeDisabled();

  await user.click(await within(line ?? document.body).findByRole('button', { name: /^Remove/ }));
  expect(await button('Take $22.00')).toBeEnabled();
  expect(server.requests(`DELETE /api/orders/${closed.orderId}/hold`)).toHaveLength(1);
  expect(bodiesOf(server, quotes).at(-1)).toMatchObject({ orders: [{ id: kept.orderId }] });
});

test('a basket is paid once, for the amount on the button, although the first answer is lost', async () => {
  const venue = withBasket();
  const { server, open } = venue;
  answer(
    server,
    baskets,
    addCounterSale(venue, { items: [], basket: { excess: 0, parts: [] } }),
    201,
  );
  const { user } = open('/box-office');
  const take = await button('Take $22.00');
  server.failNext(baskets, 'lost');
  await user.click(take);

  await screen.findByText('Sold. Collect $22.00 in cash.');
  const payments = server.requests(baskets).filter(({ path }) => path === '/api/baskets');
  expect(payments[1]?.body).toMatchObject({ payment: 'cash', due: 22 });
  const [first, second] = payments.map(({ headers }) => headers.get('Idempotency-Key'));
  expect([typeof first, second]).toEqual(['string', first]);
  await user.click(await button('Next customer'));
  expect(screen.queryByRole('region', { name: 'Basket' })).toBeNull();
});
