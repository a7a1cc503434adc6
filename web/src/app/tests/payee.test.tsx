// A payee's balance and statements, and what a seller can do with a sale.
import { screen, waitFor, within } from '@testing-library/react';
import { beforeEach, expect, test, vi } from 'vitest';
import { formatDateTime } from '@/lib/format';
import type { Refund, Sale, SellerBalance } from '@/lib/schema';
import { config, FakeServer, newId, saleOf } from '@/testing/fakeServer';
import { cellsOf, no_balance, statementOf } from '@/testing/ledger';
import { openPage } from '@/testing/openPage';
import { serveOrder } from '@/testing/orders';
import { answer } from '@/testing/shows';

const at = '2047-06-17T17:00:00.000Z';
const time = formatDateTime(new Date(at)).replace(/\s/g, ' ');
const no_sales = { count: 0, sales: 0, fees: 0, refunds: 0, disputes: 0, owed: 0, net: 0 };
const no_payout = { held: 0, released: 0, debt: 0, covered: 0, withheld: 0 };

let server: FakeServer;
let orderPage: string;
beforeEach(() => {
  server = new FakeServer();
  server.user = { id: 'ada', email: 'ada@example.com' };
  answer(server, 'GET /api/seller/account', { status: 'active' });
  answer(server, 'GET /api/seller/totals', { live: no_sales, test: no_sales });
  answer(server, 'GET /api/seller/statements', { live: [], test: [] });
  hasBalance({});
});

const button = (name: string) => screen.findByRole('button', { name });
const open = (connect = true) => openPage('/sales', server, { config: { ...config, connect } }).user;
const openOrder = () => openPage(orderPage, server, { config: { ...config, connect: true } }).user;
const posted = () => server.requests('POST').map(({ body }) => body);
const itemOf = (title: string, over: Partial<Sale['items'][number]> = {}) => ({ ticketId: newId(), title, price: 10, status: 'valid' as const, ...over });

function hasBalance(over: Partial<SellerBalance>): void {
  answer(server, 'GET /api/seller/balance', { currency: 'usd', payouts: 'held', payoutDelayMs: 259_200_000, live: no_balance, test: no_balance, transfers: [], ...over });
}

function sold(over: Partial<Sale> = {}, outcome: Partial<Refund> = {}): Sale {
  const sale = saleOf(server.addOrder(server.addTicket(), { status: 'complete' }), { refundable: 20, ...over });
  orderPage = serveOrder(server, sale);
  server.routes.set(`POST /api/orders/${sale.orderId}/refunds`, ({ body }) => {
    const { amount = 20 } = body as { amount?: number };
    sale.refunds.push({ id: newId(), status: 'succeeded', amount, ticketIds: [], source: 'seller', createdAt: at, ...outcome });
    return { status: 201, body: sale.refunds.at(-1) };
  });
  return sale;
}

test('the balance keeps test money apart, and lists the transfers', async () => {
  const transfers = [{ id: 'tr_1', amount: 95, reversed: 19, createdAt: at, test: false }];
  hasBalance({ live: { held: 190, due: 9.5, paid: 76, debt: 0 }, test: { ...no_balance, held: 1 }, transfers });
  open();
  const balance = await screen.findByRole('region', { name: 'Your balance' });
  expect(balance).toHaveTextContent('Held$190.00Due$9.50Paid out$76.00Proceeds are held until 3 days after the show ends');
  expect(screen.getByRole('region', { name: /^Test balance/ })).toHaveTextContent('Held$1.00');
  expect(cellsOf('Latest payouts')[1]?.slice(1)).toEqual(['$95.00', '$19.00', 'tr_1']);
});

test('a debt and a refused payout are explained', async () => {
  hasBalance({ live: { ...no_balance, paid: 95, debt: 95 }, refusal: { reason: 'The balance is too low.', at, count: 2 } });
  open();
  for (const text of ['You owe the shop $95.00', 'Stripe refused the last payout or reversal', `${time}: The balance is too low.`]) await screen.findByText(text);
});

test('a shop without payouts shows no balance', async () => {
  open(false);
  await screen.findByRole('region', { name: 'Statements' });
  expect(screen.queryByRole('region', { name: 'Your balance' })).toBeNull();
});

test('what is still due is shown after payouts were switched off', async () => {
  hasBalance({ live: { held: 0, due: 95, paid: 0, debt: 0 } });
  open(false);
  expect(await screen.findByRole('region', { name: 'Your balance' })).toHaveTextContent('Due$95.00');
});

test('the link to the dashboard is fetched when it is wanted', async () => {
  answer(server, 'POST /api/seller/dashboard', { url: '#dashboard' }, 201);
  await open().click(await button('Open your Stripe dashboard'));
  await vi.waitFor(() => expect(window.location.hash).toBe('#dashboard'));
});

test('the totals add up when a resale has covered a chargeback', async () => {
  const plain = { ...no_sales, count: 1, sales: 0.3, fees: 0.1, net: 0.2 };
  answer(server, 'GET /api/seller/totals', { live: { ...plain, sales: 100, fees: 2.85, disputes: 100, net: 54.15 }, test: plain });
  open();
  expect(await screen.findByRole('region', { name: 'Totals' })).toHaveTextContent('Chargebacks$100.00Resale cover$57.00Net$54.15');
  expect(screen.getByRole('region', { name: /^Test totals/ })).not.toHaveTextContent('Resale cover');
});

test('statements start with the latest month, and leave out the columns without amounts', async () => {
  const june = statementOf('2047-06', { count: 2, sales: 200, fees: 10, net: 190, closing: { ...no_balance, held: 190 } });
  answer(server, 'GET /api/seller/statements', { live: [june, statementOf('2047-07', { fees: -5, refunds: 100, net: -95, paid: 95 })], test: [june] });
  open();
  await screen.findByRole('region', { name: 'Test money: statements' });
  expect(cellsOf('Real money: statements')).toEqual([
    ['Month', 'Orders', 'Sales', 'Fees', 'Refunds', 'Net', 'Paid out', 'Held at the end'],
    ['July 2047', '0', '$0.00', '-$5.00', '$100.00', '-$95.00', '$95.00', '$0.00'],
    ['June 2047', '2', '$200.00', '$10.00', '$0.00', '$190.00', '$0.00', '$190.00'],
  ]);
});

test.each<[string, Partial<Sale>]>([
  [`$19.00 is held until ${time}.`, { payout: { ...no_payout, held: 19, releaseAt: at } }],
  ['$19.00 is held. A dispute holds money back', { payout: { ...no_payout, held: 19, frozen: true } }],
  ['$11.40 of the chargeback is covered', { payout: { ...no_payout, covered: 11.4 } }],
  ['$11.40 was kept to cover a chargeback', { payout: { ...no_payout, withheld: 11.4 } }],
  ['$19.00 has been released. $19.00 has to be given back', { payout: { ...no_payout, released: 19, debt: 19 } }],
  ['Payment charged back, appeal open', { disputes: [{ id: 'du_1', status: 'lost', amount: 20, underAppeal: true }] }],
  [`evidence is due by ${time}`, { disputes: [{ id: 'du_1', status: 'open', amount: 20, answerBy: at }] }],
  ['until the operator has reviewed it', { needsReview: true }],
  ['The resale was undone', { operatorRefunds: true, items: [itemOf('Gala', { status: 'void', toReseller: true })] }],
])('a sale says "%s"', async (text, over) => {
  sold(over);
  openOrder();
  expect(await screen.findByRole('region', { name: 'Money' })).toHaveTextContent(text);
});

test('an amount is checked, confirmed and then refunded', async () => {
  sold();
  const user = openOrder();
  await user.click(await button('Refund an amount…'));
  const field = screen.getByLabelText('Amount');
  for (const wrong of ['0', 'all', '20.01']) {
    await user.type(field, `${wrong}{Enter}`);
    screen.getByText('Enter an amount above zero and up to $20.00.');
    await user.clear(field);
  }
  await user.type(field, '20{Enter}');
  expect(screen.getByRole('alert')).toHaveTextContent('its tickets stop being valid');
  await user.clear(field);
  await user.type(field, '7,5{Enter}');
  expect(posted()).toEqual([]);
  await user.click(await button('Yes, refund $7.50'));
  await screen.findByText('Refunded: $7.50');
  expect(posted()).toEqual([{ amount: 7.5 }]);
});

test.each([
  ['stays open', 0],
  ['closes after somebody else’s refund', 1],
])('a refused refund is shown once when its form %s', async (_, others) => {
  const sale = sold();
  server.routes.set(`POST /api/orders/${sale.orderId}/refunds`, () => {
    if (others) sale.refunds.push({ id: newId(), status: 'succeeded', amount: 5, ticketIds: [], source: 'seller', createdAt: at });
    return { status: 400, body: { errors: [{ code: 'refund_too_large', message: 'Too much.' }] } };
  });
  const user = openOrder();
  await user.click(await button('Refund an amount…'));
  await user.type(screen.getByLabelText('Amount'), '18{Enter}');
  await user.click(await button('Yes, refund $18.00'));
  await waitFor(() => expect(screen.queryAllByText('Refunded: $5.00')).toHaveLength(others));
  expect(await screen.findByText('Too much.')).toBeVisible();
  expect(screen.queryAllByLabelText('Amount')).toHaveLength(1 - others);
});

test('a refund that the seller’s money does not cover is not reported as made', async () => {
  sold({}, { status: 'failed', reason: 'not_covered' });
  const user = openOrder();
  for (const name of ['Refund…', 'Refund $20.00']) await user.click(await button(name));
  const notice = await within(screen.getByRole('region', { name: 'Money' })).findByRole('status');
  expect(notice).toHaveTextContent(/your money does not cover it.*The tickets stay valid.*ask the operator/);
  await waitFor(() => expect(notice).toHaveFocus());
});

test('voiding needs a reason and a confirmation, and names the chosen tickets', async () => {
  const items = [itemOf('Seat 1'), itemOf('Seat 2')];
  const sale = sold({ items });
  server.routes.set(`POST /api/orders/${sale.orderId}/void`, () => {
    Object.assign(items[1] ?? {}, { status: 'void', voidReason: 'A bot' });
    return { status: 200, body: sale };
  });
  const user = openOrder();
  await user.click(await button('Void without a refund…'));
  await user.click(screen.getByLabelText(/^Seat 1/));
  await user.click(await button('Void'));
  screen.getByText('Enter the reason.');
  await user.type(screen.getByLabelText('Reason for the buyer'), 'A bot{Enter}');
  expect(posted()).toEqual([]);
  await user.click(await button('Yes, void'));
  await screen.findByText('Ticket voided');
  expect(posted()).toEqual([{ ticketIds: [items[1]?.ticketId], reason: 'A bot' }]);
});

test('the form warns if the refund of one ticket would end the others', async () => {
  const earlier: Refund = { id: newId(), status: 'succeeded', amount: 15, ticketIds: [], source: 'seller', createdAt: at };
  sold({ items: [itemOf('Seat 1'), itemOf('Seat 2')], total: 20, refunds: [earlier], endsWithLastRefund: true });
  const user = openOrder();
  await user.click(await button('Refund…'));
  expect(screen.queryByText(/also those that are not chosen/)).toBeNull();
  await user.click(screen.getByLabelText(/^Seat 1/));
  screen.getByText(/also those that are not chosen/);
});

test('a refund of the valid tickets leaves out a voided one', async () => {
  const { items } = sold({ items: [itemOf('Seat 1'), itemOf('Seat 2', { status: 'void', voidReason: 'A bot' })] });
  const user = openOrder();
  for (const name of ['Refund…', 'Refund $10.00']) await user.click(await button(name));
  expect(posted()).toEqual([{ relist: false, ticketIds: [items[0]?.ticketId] }]);
});

test('a refund includes what is owed, but not what is under way', async () => {
  const items = [itemOf('Seat 1'), itemOf('Seat 2', { status: 'void' }), itemOf('Seat 3', { status: 'void' })];
  const refunds = (['failed', 'pending'] as const).map((status, i): Refund => ({ id: newId(), status, amount: 10, ticketIds: [items[i + 1]?.ticketId ?? ''], source: 'seller', createdAt: at }));
  sold({ items, total: 30, owed: 20, refunds });
  await openOrder().click(await button('Refund…'));
  await button('Refund $20.00');
});
