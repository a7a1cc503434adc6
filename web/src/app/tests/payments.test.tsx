import { screen, within } from '@testing-library/react';
import { beforeEach, expect, test, vi } from 'vitest';
import type { Config, Order, Refund, Sale } from '@/lib/schema';
import { config, FakeServer, newId, saleOf } from '@/testing/fakeServer';
import { openPage } from '@/testing/openPage';
import { foundOf, serveOrder } from '@/testing/orders';

let server: FakeServer;
beforeEach(() => {
  server = new FakeServer();
  server.user = { id: 'ada', email: 'ada@example.com' };
});

const with_stripe: Config = { ...config, gateway: 'stripe_intents', stripePublishableKey: 'pk_test_1' };
const nothing = { count: 0, sales: 0, fees: 0, refunds: 0, disputes: 0, owed: 0, net: 0 };
const serve = (path: string, body: unknown) => server.routes.set(`GET ${path}`, () => ({ status: 200, body }));
const button = (name: string) => screen.findByRole('button', { name });
const refundOf = (status: Refund['status'], amount = 20): Refund => ({ id: newId(), status, amount, ticketIds: [], source: 'seller', createdAt: '2026-06-02T12:00:00.000Z' });

function challenged(onSync: (order: Order) => void) {
  const order = server.addOrder(server.addTicket(), { status: 'awaiting:payment', expiresInMs: 0 });
  const holdUntil = new Date(Date.now() + 590_000).toISOString();
  serve(`/api/orders/${order.id}/payment`, saleOf(order, { holdUntil, payment: { id: newId(), status: 'requires_action', clientSecret: 'pi_1_secret_2' } }));
  server.routes.set(`POST /api/orders/${order.id}/payment/sync`, () => {
    onSync(order);
    return { status: 200, body: saleOf(order) };
  });
  return order;
}

function sold(over: Partial<Sale> = {}, ofOrder: Partial<Order> = {}) {
  const sale = saleOf(server.addOrder(server.addTicket(), { status: 'complete', ...ofOrder }), over);
  serveOrder(server, sale);
  serve('/api/seller/totals', { live: nothing, test: nothing });
  serve('/api/seller/statements', { live: [], test: [] });
  server.routes.set(`POST /api/orders/${sale.orderId}/refunds`, () => {
    sale.refunds.push({ ...refundOf('pending'), ticketIds: sale.items.map(({ ticketId }) => ticketId) });
    return { status: 201, body: sale.refunds.at(-1) };
  });
  return sale;
}

test('a page loaded during a challenge shows the extended hold and finishes the same payment', async () => {
  const { id } = challenged((order) => server.settle(order, 'complete', 'paid'));
  const { user } = openPage(`/orders/${id}`, server);
  expect(await screen.findByRole('timer')).toHaveTextContent(/^9:/);
  await user.click(await button('Approve the payment'));
  await screen.findByText('It is yours');
  expect(server.requests('POST').map(({ body }) => body)).toEqual([{ challenge: 'pass' }]);
});

test('a challenge that was answered just before a reload completes although Stripe.js refuses it', async () => {
  const handleNextAction = vi.fn().mockRejectedValue(new Error('not in requires_action'));
  vi.stubGlobal('Stripe', () => ({ handleNextAction }));
  const { id } = challenged((order) => server.settle(order, 'complete', 'paid'));
  openPage(`/orders/${id}`, server, { config: with_stripe });
  await screen.findByText('It is yours');
  expect(handleNextAction.mock.calls).toEqual([[{ clientSecret: 'pi_1_secret_2' }]]);
});

test('a challenge that broke off can be opened again, or the order cancelled', async () => {
  const handleNextAction = vi.fn().mockResolvedValue({ error: { message: 'No connection' } });
  vi.stubGlobal('Stripe', () => ({ handleNextAction }));
  const { user } = openPage(`/orders/${challenged(() => undefined).id}`, server, { config: with_stripe });
  await screen.findByText(/The confirmation did not finish/);
  await user.click(await button('Open the bank’s window'));
  await user.click(await button('Let it go'));
  await user.click(await button('Yes, let it go'));
  await screen.findByText('You let it go');
  expect(handleNextAction).toHaveBeenCalledTimes(2);
});

test('a buyer who has come back from a challenge can pay another way, until the deadline', async () => {
  const order = Object.assign(challenged(() => undefined), { expiresInMs: 300_000, expiresAt: new Date(Date.now() + 300_000).toISOString() });
  const { user } = openPage(`/orders/${order.id}`, server);
  await user.click(await button('Pay another way'));
  await user.click(await screen.findByRole('button', { name: /^Pay \$/ }));
  await expect.poll(() => server.requests('POST').map(({ body }) => body)).toMatchObject([{ orderId: order.id, token: 'tok_visa' }]);
});

test('a decline stays visible after its intent is cancelled', async () => {
  const order = server.addOrder(server.addTicket());
  server.settle(order, 'created', 'payment_declined', 'Your card has expired.');
  server.settle(order, 'created', 'intent_changed');
  openPage(`/orders/${order.id}`, server);
  expect(await screen.findByText(/The bank says: Your card has expired/)).toBeInTheDocument();
});

test('the buyer sees a void ticket, a failed refund, what is owed, and that it was a test', async () => {
  const { orderId } = sold({ test: true, owed: 20, refunds: [{ ...refundOf('failed'), reason: 'expired_or_canceled_card' }] }, { ticketStatus: 'void', refundStatus: 'failed' });
  const { user } = openPage(`/orders/${orderId}`, server);
  for (const text of ['This ticket is no longer valid', 'Refund failed: $20.00', 'The card has expired or was closed.', '$20.00 is still owed to you', /^Test payment/]) await screen.findByText(text);
  expect(screen.queryByText('It is yours')).not.toBeInTheDocument();
  await user.click(screen.getByRole('link', { name: 'My tickets' }));
  await screen.findByText('Refund failed');
  expect(screen.queryByText('Paid')).not.toBeInTheDocument();
});

test('a ticket from a test payment is not stamped as paid', async () => {
  openPage(`/orders/${sold({ test: true }, { test: true }).orderId}`, server, { config: with_stripe });
  expect(await screen.findByRole('article')).toHaveTextContent(/Test$/);
  expect(screen.queryByText(/Show the code below at the door/)).not.toBeInTheDocument();
});

test('a refund whose answer is lost is made once', async () => {
  const sale = sold();
  const { user } = openPage(`/office/orders/${sale.orderId}`, server);
  await user.click(await button('Refund…'));
  await user.click(screen.getByLabelText('Put the ticket back on sale'));
  server.failNext('POST /api/orders', 'lost');
  await user.dblClick(await button('Refund $20.00'));
  await screen.findByText('Refund pending: $20.00');
  expect(server.requests('POST').map(({ body }) => body)).toEqual([{ relist: true }, { relist: true }]);
  expect(sale.refunds).toHaveLength(1);
  expect(screen.queryByRole('button', { name: /refund/i })).not.toBeInTheDocument();
});

test('only the rest of a partly refunded sale is offered, and a refusal says why', async () => {
  const { orderId } = sold({ refunds: [refundOf('succeeded', 0.1), refundOf('succeeded', 0.2), refundOf('failed', 19.7)] });
  const { user } = openPage(`/office/orders/${orderId}`, server);
  await user.click(await button('Refund…'));
  server.failNext('POST /api/orders', { status: 400, body: { errors: [{ message: 'The payment is disputed' }] } });
  await user.click(await button('Refund $19.70'));
  expect(await screen.findByRole('alert')).toHaveTextContent('The payment is disputed');
});

test.each([['inquiry', 1], ['open', 0], ['lost', 0], ['won', 1]] as const)('a sale with a dispute in state %s has %i refund buttons', async (status, count) => {
  openPage(`/office/orders/${sold({ disputes: [{ id: 'du_1', status, amount: 20 }] }).orderId}`, server);
  await screen.findByText(/^(Dispute|Bank inquiry).*\$20\.00/);
  expect(screen.queryAllByRole('button', { name: 'Refund…' })).toHaveLength(count);
});

test.each([['jpy', 0, 1230, '¥1,230'], ['kwd', 3, 1.23, 'KWD 1.230']] as const)('totals in %s keep test payments apart', async (currency, currencyDecimals, net, shown) => {
  sold();
  serve('/api/seller/totals', { live: { ...nothing, count: 1, net }, test: { ...nothing, count: 1, sales: net } });
  openPage('/sales', server, { config: { ...config, currency, currencyDecimals } });
  expect(await screen.findByRole('region', { name: 'Totals' })).toHaveTextContent(`Net${shown}`);
  expect(screen.getByRole('region', { name: /^Test totals/ })).toHaveTextContent(`Sales${shown}`);
  expect(screen.getByRole('main')).not.toHaveTextContent('$');
});

test('a seller without a payout account is told the fee, and what is wrong with a country', async () => {
  serve('/api/seller/account', { status: 'none' });
  server.failNext('POST /api/seller/onboarding', { status: 400, body: { errors: [{ message: 'Unknown country', field: 'country' }] } });
  const { user } = openPage('/tickets/new', server, { config: { ...config, connect: true, platformFeeBasisPoints: 275 } });
  await screen.findByText('The platform fee is 2.75% of each sale.');
  await user.type(screen.getByLabelText('Country'), 'XX{Enter}');
  await screen.findByText('Unknown country');
  expect(server.requests('POST')[0]?.body).toEqual({ country: 'xx', returnUrl: `${window.location.origin}/tickets/new` });
});

test('the operator finds a sale with a reason and refunds it with the operator token', async () => {
  const sale = sold();
  serve('/api/admin/stats', { serverTime: new Date().toISOString(), figures: [], routes: [] });
  serve('/api/admin/orders', []);
  server.routes.set('POST /api/admin/orders/search', () => ({ status: 200, body: [foundOf(sale)] }));
  sessionStorage.setItem('usher:operator-token', '"secret"');
  const { user } = openPage('/operator?tab=orders', server);
  await user.type(await screen.findByRole('searchbox'), sale.orderNumber);
  await user.type(screen.getByLabelText('Reason'), 'A call{Enter}');
  await user.click(await within(await screen.findByRole('table')).findByRole('link', { name: sale.orderNumber }));
  for (const name of ['Refund…', 'Refund $20.00']) await user.click(await button(name));
  await screen.findByText('Refund pending: $20.00');
  expect(server.requests('POST').map(({ body, headers }) => [body, headers.get('Authorization'), headers.get('Usher-Acts-For')])).toEqual([
    [{ text: sale.orderNumber, reason: 'A call' }, 'Bearer secret', null],
    [{ relist: false }, 'Bearer secret', null],
  ]);
});
