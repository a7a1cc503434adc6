// Transfers, reversals and onboarding when Stripe refuses, fails, or differs from the usual.
import { expect, test } from 'vitest';
import type { SellerBalance } from '../../src/lib/schema';
import type { BalanceTransaction, Transfer } from '../stripe/objects';
import { errorReply } from '../stripe/standIn';
import { booksOf, expectBooksAgree, Parties, type Party, with_payouts } from './parties';
import { expectReconciled, onboardedSeller, openShop, Purchase } from './scene';

const transfer = 'POST /v1/transfers';
const in_euros = { settlement: { currency: 'eur', rate: 0.8 } };
const balanceOf = ({ caller }: Party) => caller.ok<SellerBalance>('GET', '/api/seller/balance');

test('a transfer is made once, whether its reply is malformed, a stored 500 or a refusal', async () => {
  const shop = await openShop({ settings: with_payouts });
  const { stripe } = shop;
  stripe.ledger.requiresCardPayments = true;
  const { first, seller, buy, release, afterPayouts, balances } = await Parties.gather(shop);
  const sellAndRun = async (sales = 1) => {
    for (let i = 0; i < sales; ++i) await buy(first);
    await release();
    return (await shop.operator.call('POST', '/api/admin/payouts')).status;
  };

  stripe.failOnce(transfer, (execute) => ({ status: 200, body: execute().body.replace('"amount":19000', '"amount":1') }));
  expect(await sellAndRun(2)).toBe(503);
  expect([(await balanceOf(seller)).test.paid, await shop.metric('usher_gateway_anomalies_total')]).toEqual([0, 1]);
  expect(await afterPayouts()).toEqual([-20000, 0, 19000, 1000]);

  stripe.storeError(transfer, 'executed');
  expect(await sellAndRun()).toBe(503);
  stripe.forgetIdempotencyKeys();
  expect(await afterPayouts()).toEqual([-30000, 0, 28500, 1500]);

  // Stripe may still carry this one out, so no other key is tried.
  stripe.storeError(transfer, 'not executed');
  expect([await sellAndRun(), await sellAndRun(0), balances()]).toEqual([503, 503, [-40000, 0, 28500, 11500]]);
  stripe.forgetIdempotencyKeys();
  expect(await afterPayouts()).toEqual([-40000, 0, 38000, 2000]);

  stripe.ledger.balance.payOut(stripe.ledger.balance.available + 1000);
  expect(await sellAndRun()).toBe(204);
  expect(await balanceOf(seller)).toMatchObject({ test: { due: 95 }, refusal: { reason: expect.stringContaining('too low') as string } });
  stripe.ledger.balance.topUp(1000);
  await expect.poll(afterPayouts).toEqual([-50000, 0, 47500, 2500]);

  expect([...stripe.ledger.transfers.values()].map(({ amount }) => amount)).toEqual([19000, 9500, 9500, 9500]);
  expect((await seller.caller.ok<{ url: string }>('POST', '/api/seller/dashboard')).url).toContain(seller.account.id);
  await expectBooksAgree(shop);
});

test('a refused reversal is tried again under a new key', async () => {
  const shop = await openShop({ settings: with_payouts });
  const { ledger, calls } = shop.stripe;
  const { first, seller, buy, payOutSeller, runPayouts, afterPayouts } = await Parties.gather(shop);
  const { intent, debt } = await buy(first);
  await payOutSeller();
  ledger.closeDispute(ledger.openDispute(intent), 'lost');
  await expect.poll(debt).toMatchObject({ payeeDebt: 95 });
  await runPayouts();
  const reversals = () => calls.filter(({ endpoint }) => endpoint.endsWith('/reversals'));
  expect(reversals()[0]?.status).toBe(400);
  await expectBooksAgree(shop);
  ledger.topUp(seller.account, 9500);
  await expect.poll(afterPayouts).toEqual([0, 0, 0, 0]);
  expect(reversals().at(-1)?.key).not.toBe(reversals()[0]?.key);
  await expect.poll(debt).toBeUndefined();
  await expectBooksAgree(shop);
});

test('with another settlement currency, fees are converted', async () => {
  const shop = await openShop({ settings: with_payouts, stripe: in_euros });
  const { ledger } = shop.stripe;
  const { first, seller, buy, places } = await Parties.gather(shop);
  const [disputed, refunded] = [await buy(first, places(2)), await buy(first)];
  await refunded.refund(seller.caller, { amount: 25 });
  ledger.closeDispute(ledger.openDispute(disputed.intent, 10000), 'lost');
  await expect.poll(disputed.sale).toMatchObject({ net: 95, payout: { debt: 0 } });
  await expectReconciled(shop);
  // 22.56 euros of fees are 28.20 dollars.
  expect([ledger.balance.fees, await shop.metric('usher_gateway_anomalies_total')]).toEqual([2256, 0]);
  expect(await booksOf(shop)).toMatchObject({ commission: 8.75, gatewayCosts: 28.2 });
});

test('with another settlement currency, held payouts are converted, and reversed in proportion', async () => {
  const shop = await openShop({ settings: with_payouts, stripe: in_euros });
  const { first, seller, buy, release, runPayouts } = await Parties.gather(shop);
  const { refund } = await buy(first);
  await release();
  await runPayouts();
  expect([seller.account.balance, (await balanceOf(seller)).test]).toMatchObject([7600, { due: 0, paid: 95 }]);
  expect((await refund(seller.caller, { amount: 20 })).body.status).toBe('succeeded');
  expect([seller.account.balance, (await balanceOf(seller)).test]).toMatchObject([6080, { due: 0, paid: 76, debt: 0 }]);
  await expectReconciled(shop);
});

test('reconciliation finds a cent that moved differently, records a reversal by hand, and ignores other money', async () => {
  const shop = await openShop({ settings: with_payouts });
  const { ledger } = shop.stripe;
  const { first, seller, buy, release, runPayouts } = await Parties.gather(shop);
  const { id } = await buy(first);
  await release();
  await runPayouts();
  ledger.balance.bill(200);
  ledger.balance.payOut(5000);
  await expectBooksAgree(shop);
  ledger.createCharge({ amount: 7000, currency: 'usd', source: 'tok_visa' });
  await expectReconciled(shop);
  expect(await booksOf(shop)).toMatchObject({ gatewayCosts: 5.2 });

  const [charged, transferred] = [...ledger.balance.transactions.values()] as [BalanceTransaction, BalanceTransaction];
  for (const changed of [charged, transferred]) changed.amount -= 1;
  const { output } = await shop.reconcile();
  for (const text of [`balance_mismatch order=${id}`, '99.99 usd at the gateway and 100 usd', '-95.01 usd at the gateway and -95 usd', ': 2 differences']) expect(output).toContain(text);
  for (const changed of [charged, transferred]) changed.amount += 1;

  ledger.reverse([...ledger.transfers.values()][0] as Transfer, { amount: 1000 });
  expect((await shop.reconcile()).output).toMatch(/^transfer_mismatch .* \(repaired\)\n.*: 1 difference/);
  expect(await balanceOf(seller)).toMatchObject({ test: { due: 10, paid: 85 } });

  shop.stripe.faults.set('GET /v1/balance_transactions', () => errorReply(403, 'invalid_request_error'));
  expect(await shop.reconcile()).toMatchObject({ exitCode: 0, progress: expect.stringContaining('Balances were not compared') as string });
});

test('a transfer that Stripe completes after its payee was blocked is posted during the block', async () => {
  const shop = await openShop({ settings: with_payouts });
  const { first, seller, buy, release, runPayouts } = await Parties.gather(shop);
  const { currentUser } = await seller.caller.ok<{ currentUser: { id: string } }>('GET', '/api/users/currentuser');
  await buy(first);
  let complete: (() => unknown) | undefined;
  shop.stripe.faults.set(transfer, (execute) => {
    complete = execute;
    return 'reset';
  });
  await release();
  await shop.operator.call('POST', '/api/admin/payouts');
  await shop.operator.ok('POST', `/api/admin/accounts/${currentUser.id}/block`, { reason: 'Fraud' });
  await runPayouts();
  complete?.();
  expect(seller.account.balance).toBe(9500);
  await runPayouts();
  expect((await shop.reconcile()).output).not.toContain('(repaired)');
  await expectBooksAgree(shop);
});

test('a blocked payee’s transfer that may still be completed covers no refund', async () => {
  const shop = await openShop({ settings: with_payouts });
  const { first, seller, showId, buy, release, runPayouts, afterPayouts } = await Parties.gather(shop);
  const { currentUser } = await seller.caller.ok<{ currentUser: { id: string } }>('GET', '/api/users/currentuser');
  const { debt } = await buy(first);
  let complete: (() => unknown) | undefined;
  shop.stripe.faults.set(transfer, (execute) => {
    complete = execute;
    return 'reset';
  });
  await release();
  await shop.operator.call('POST', '/api/admin/payouts');
  await shop.operator.ok('POST', `/api/admin/accounts/${currentUser.id}/block`, { reason: 'Fraud' });
  await runPayouts();
  await shop.operator.ok('POST', `/api/shows/${showId}/cancel`, { reason: 'Fraud' });
  await expect.poll(debt).toMatchObject({ owed: 100, awaitsCover: true });
  expect(await afterPayouts()).toEqual([-10000, 0, 0, 10000]);
  complete?.();
  await expect.poll(afterPayouts).toEqual([0, 0, 0, 0]);
  await expectBooksAgree(shop);
});

test('with payouts, the reseller is paid the price less the fee, and the seller keeps the first sale', async () => {
  const shop = await openShop({ settings: with_payouts });
  const [first, second] = [await onboardedSeller(shop), await onboardedSeller(shop)];
  const { ticketId, payOut } = await Purchase.paid(shop, { seller: first.seller, buyer: second.seller });
  await second.seller.ok('POST', `/api/tickets/${ticketId}/resale`, { price: 30 });
  const resale = await Purchase.paid(shop, { seller: second.seller, ticketId });
  await payOut();
  await resale.payOut();
  expect([first.account.balance, second.account.balance]).toEqual([1900, 2850]);
  expect((await resale.refund({}, first.seller)).status).toBe(401);
  expect((await resale.refund({}, second.seller)).status).toBe(401);
  expect((await resale.buyer.call('POST', `/api/tickets/${ticketId}/resale`, { price: 30 })).code).toBe('seller_not_ready');
  await expectReconciled(shop);
});
