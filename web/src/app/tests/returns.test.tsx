// What a buyer is told when money or a ticket goes back.
import { screen } from '@testing-library/react';
import { beforeEach, expect, test } from 'vitest';
import type { Refund, Sale } from '@/lib/schema';
import { FakeServer, newId, saleOf } from '@/testing/fakeServer';
import { openPage } from '@/testing/openPage';
import { answer } from '@/testing/shows';

let server: FakeServer;
beforeEach(() => {
  server = new FakeServer();
  server.user = { id: 'ada', email: 'ada@example.com' };
});

const refundOf = (over: Partial<Refund>): Refund => ({ id: newId(), status: 'failed', amount: 20, ticketIds: [], source: 'automatic', createdAt: '2026-06-02T12:00:00.000Z', ...over });

function openOrder(over: Partial<Sale>, item: Partial<Sale['items'][number]> = {}): void {
  const order = server.addOrder(server.addTicket(), { status: 'complete', ticketStatus: 'void' });
  const sale = saleOf(order, over);
  answer(server, `GET /api/orders/${order.id}/payment`, { ...sale, items: sale.items.map((each) => ({ ...each, status: 'void', ...item })) });
  openPage(`/orders/${order.id}`, server);
}

test.each<[Partial<Refund>, string]>([
  [{ status: 'pending' }, 'The refund is under way'],
  [{ status: 'requested', awaitsCover: true }, 'It is sent as soon as the seller’s money covers it'],
  [{ status: 'failed' }, 'It could not be sent yet'],
])('money is owed, not refunded, while its refund is %o', async (refund, why) => {
  openOrder({ owed: 20, refunds: [refundOf(refund)] });
  expect((await screen.findByText('$20.00 is still owed to you')).parentElement).toHaveTextContent(why);
  expect(screen.getByRole('main')).not.toHaveTextContent('Refunded');
});

test.each([
  ['open', 'waits for the bank’s decision'],
  ['lost', 'has to pay it in another way'],
  ['won', 'The shop will try again'],
] as const)('a debt is explained when its payment has a dispute that is %s', async (status, why) => {
  openOrder({ owed: 15, disputes: [{ id: 'dp_1', status, amount: 5 }] });
  expect((await screen.findByText('$15.00 is still owed to you')).parentElement).toHaveTextContent(why);
});

test('the shop’s failed attempts are not listed once another one follows', async () => {
  openOrder({ refunded: 20, refunds: [refundOf({}), refundOf({}), refundOf({ status: 'succeeded' })] });
  await screen.findByText('Refunded: $20.00');
  expect(screen.getByRole('main')).not.toHaveTextContent(/Refund failed|owed/);
});

test('a debt that the shop paid in another way is listed as refunded, without the failed attempt', async () => {
  openOrder({ refunded: 15, refundedInAnotherWay: 15, refunds: [refundOf({})] });
  expect((await screen.findByText('Refunded: $15.00')).parentElement).toHaveTextContent('in another way');
  expect(screen.getByRole('main')).not.toHaveTextContent(/Refund failed|owed/);
});

test('a voided ticket has its reason', async () => {
  openOrder({}, { voidReason: 'Bought by a bot' });
  expect((await screen.findByText('Bought by a bot')).closest('li')).toHaveTextContent('Voided without a refund: ConcertReason: Bought by a bot');
});

test('the buyer of a resale that was undone learns where the ticket went', async () => {
  openOrder({ refunded: 20, refunds: [refundOf({ status: 'succeeded' })] }, { toReseller: true });
  await screen.findByText('The resale was undone');
});

test('the reseller has the ticket again, and the history leaves out the bookkeeping', async () => {
  const order = server.addOrder(server.addTicket());
  for (const event of ['paid', 'ticket_resold', 'books_changed', 'resale_undone'] as const) server.settle(order, 'complete', event);
  const sale = saleOf(order);
  answer(server, `GET /api/orders/${order.id}/payment`, { ...sale, items: sale.items.map((each) => ({ ...each, resaleUndone: true })) });
  openPage(`/orders/${order.id}`, server);
  await screen.findByText('Your resale was undone');
  const history = await screen.findByRole('region', { name: 'What happened' });
  expect([...history.querySelectorAll('li')].map(({ dataset }) => dataset.event)).toEqual(['placed', 'paid', 'ticket_resold', 'resale_undone']);
});

test('an order that a restore has lost is void, and not said to have expired', async () => {
  const order = server.addOrder(server.addTicket(), { status: 'cancelled', expiresInMs: -60_000 });
  server.orderHistory.set(order.id, [{ version: 0, at: order.expiresAt, event: 'payment_adopted', order }]);
  openPage(`/orders/${order.id}`, server);
  await screen.findByText('The shop lost this order');
  expect(screen.getByRole('article')).toHaveTextContent(/Void$/);
});
