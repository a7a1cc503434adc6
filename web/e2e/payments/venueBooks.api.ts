// A venue's books beside its Stripe account. The stand-in charges 2.9% and 0.30 for a payment.
import { expect, test } from 'vitest';
import type { Pass, Schemas } from '../../src/lib/schema';
import { exportJournal, hledgerObjections } from '../support/hledger';
import { approve, expectReconciled, openShop, Purchase } from './scene';
import type { Caller, Shop } from './shop';

const day_s = 86_400;

async function openVenue(): Promise<{ shop: Shop; seller: Caller; ticketId: string }> {
  const shop = await openShop({
    settings: { 'payments.currency': 'eur' },
    stripe: { funds: 0 },
  });
  const seller = await shop.person();
  await approve(shop, seller);
  await shop.restart({ settings: { 'accounts.single_venue': true } });
  const { id } = await seller.ok('POST', '/api/tickets', { title: 'Concert', price: '100' });
  return { shop, seller, ticketId: id };
}

async function sumOf(seller: Caller, name: keyof Schemas['BooksMonth']): Promise<number> {
  const { test: months } = await seller.ok<Schemas['Books']>('GET', '/api/seller/books');
  return months.reduce((sum, month) => sum + Math.round(Number(month[name] ?? 0) * 100), 0);
}

test('foreign money and each unknown category have their own lines, and nothing is left out', async () => {
  const { shop, seller, ticketId } = await openVenue();
  const { ledger } = shop.stripe;
  await Purchase.paid(shop, { seller, ticketId });
  ledger.createCharge({ amount: 7000, currency: 'eur', source: 'tok_visa' });
  const changes = {
    fee: -200,
    tax: -38,
    network_cost: -50,
    contribution: -100,
    risk_reserved_funds: -1000,
    yet_to_be_invented: 5,
  };
  for (const [category, amount] of Object.entries(changes))
    ledger.balance.post('stripe_fee', amount, { id: null, currency: 'eur' }).reporting_category =
      category;
  ledger.balance.payOut();
  await expectReconciled(shop);
  await expectReconciled(shop);

  const balances = {
    'test:income': -10_000,
    'test:expenses': 708,
    'test:liabilities:other_services': -6767,
    'test:assets:unclassified:risk_reserved_funds': 1000,
    'test:assets:unclassified:yet_to_be_invented': -5,
    'test:assets:bank': -ledger.balance.sum('payout'),
    'test:assets:gateway': 0,
  };
  expect(hledgerObjections(await exportJournal(shop.node().url), balances)).toBe('');
  const names = ['gatewayFees', 'foreign', 'unclassified', 'atGateway'] as const;
  expect(await Promise.all(names.map((name) => sumOf(seller, name)))).toEqual([708, 6767, -995, 0]);
});

test('Stripe’s fees fall on the seller’s day, also after the zone has changed', async () => {
  const { shop, seller } = await openVenue();
  const now = Math.floor(Date.now() / 1000);
  const midnight = now - (now % day_s) - 3 * day_s;
  const dayOf = (days: number) =>
    new Date((midnight + days * day_s) * 1000).toISOString().slice(0, 10);
  for (const [hour, amount] of [
    [2, 100],
    [12, 20],
    [23, 3],
  ] as const)
    shop.stripe.ledger.balance.post('stripe_fee', -amount, { id: null, currency: 'eur' }).created =
      midnight + hour * 3600;

  for (const [timeZone, expected] of [
    ['UTC', [0, 123, 0]],
    ['America/Los_Angeles', [100, 23, 0]],
    ['Europe/Berlin', [0, 120, 3]],
    ['Pacific/Kiritimati', [0, 100, 23]],
  ] as const) {
    await seller.ok('PUT', '/api/seller/invoice-details', { name: 'A', address: 'B', timeZone });
    await expectReconciled(shop);
    const entries = (await exportJournal(shop.node().url)).split('\n\n');
    const feesOn = (days: number) =>
      entries
        .filter((entry) => entry.startsWith(dayOf(days)))
        .reduce((sum, entry) => sum + Number(/gateway_costs +(\S+)/.exec(entry)?.[1]) * 100, 0);
    expect(
      [-1, 0, 1].map((days) => Math.round(feesOn(days)) + 0),
      timeZone,
    ).toEqual(expected);
  }
});

test('no fee is left out after a pause that is longer than the window', async () => {
  const { shop } = await openVenue();
  const billDaysAgo = (days: number) => {
    shop.stripe.ledger.balance.post('stripe_fee', -100, { id: null, currency: 'eur' }).created -=
      days * day_s;
  };
  billDaysAgo(20);
  await expectReconciled(shop);
  billDaysAgo(10);
  await shop.restart({ settings: { 'payments.reconcile_window': '2d' } });
  await expectReconciled(shop);
  expect(await shop.operator.ok('GET', '/api/admin/ledger')).toMatchObject({
    books: [{ gatewayCosts: 2 }],
  });
});

test('a resale leaves the venue no worse off', async () => {
  const { shop, seller, ticketId } = await openVenue();
  const { id: showId } = await seller.ok('POST', '/api/shows', {
    title: 'Faust',
    venue: 'Main Stage',
    timeZone: 'Europe/Berlin',
    startsAt: '2047-06-14T19:30',
    resaleFee: 2,
    categories: [{ name: 'Stalls', price: 100, capacity: 9 }],
  });
  await seller.ok('POST', `/api/shows/${showId}/publish`);
  const seat = { showId, items: [{ category: 'Stalls', quantity: 1 }] };
  for (const [order, price, refund] of [
    [{ ticketId }, 30, 2815],
    [seat, 100, 9500],
    [seat, 10, 800],
  ] as const) {
    const reseller = await shop.person();
    const { id } = await reseller.ok('POST', '/api/orders', order);
    await reseller.ok('POST', '/api/payments', { orderId: id, paymentMethod: 'pm_card_visa' });
    const passes = () => reseller.ok<Pass[]>('GET', `/api/orders/${id}/tickets`);
    await expect.poll(passes).toMatchObject([{ resaleCost: { basisPoints: 450, fixed: 0.5 } }]);
    const [{ id: offered = '' } = {}] = await passes();
    const before = shop.stripe.ledger.balance.available;
    await reseller.ok('POST', `/api/tickets/${offered}/resale`, { price });
    await Purchase.paid(shop, { seller, ticketId: offered });
    await expect.poll(() => shop.stripe.ledger.kept(id)).toBe(10_000 - refund);
    expect(shop.stripe.ledger.balance.available).toBeGreaterThanOrEqual(before);
  }
  await expectReconciled(shop);
});
