// What becomes of a sale, a payout, a resale or a refund that a restored backup does not have.
import { expect, test } from 'vitest';
import type { SellerBalance } from '../../../src/lib/schema';
import { find } from '../../stripe/objects';
import { addressOf, openInbox } from '../inbox';
import { booksOf, expectBooksAgree, Parties, with_payouts } from '../parties';
import { onboardedSeller, openShop, Purchase } from '../scene';
import { isWaiting, recover, settleReturned } from './recovery';

test('a lost payment is refunded although its seller has withdrawn it, and becomes the seller’s debt', async () => {
  const shop = await openShop({ settings: with_payouts });
  const { seller, account } = await onboardedSeller(shop);
  const debt = async () => (await seller.ok<SellerBalance>('GET', '/api/seller/balance')).test.debt;
  const restore = await shop.backUp();
  const lost = await Purchase.paid(shop, { seller });
  await lost.payOut();
  shop.stripe.ledger.payOut(account);
  await restore();
  expect((await recover(shop)).output).toMatch(/it is owed to the buyer \(repaired\)/);
  await expect.poll(async () => [await isWaiting(shop), lost.kept(), await debt()]).toEqual([false, 0, 19]);
  expect(await shop.operator.ok('GET', '/api/admin/ledger')).toMatchObject({ overpaid: [{ amount: 19, accountId: account.id }] });
  await expectBooksAgree(shop);
  shop.stripe.ledger.topUp(account, 1900);
  await shop.operator.ok('POST', '/api/admin/payouts');
  await expect.poll(async () => [account.balance, await debt()]).toEqual([0, 0]);
  await expectBooksAgree(shop);
});

test('a payout to a seller whom the restore has lost is recorded, and taken back with its lost sale', async () => {
  const shop = await openShop({ settings: with_payouts });
  const restore = await shop.backUp();
  const seller = await shop.person();
  const { url } = await seller.ok<{ url: string }>('POST', '/api/seller/onboarding', { returnUrl: `${shop.node().url}/sales` });
  const { account } = shop.stripe.ledger.onboard(url);
  const lost = await Purchase.paid(shop, { seller });
  await shop.operator.ok('POST', `/api/admin/orders/${lost.id}/instructions`, { instruction: 'release', reason: 'Delivered' });
  await shop.operator.ok('POST', '/api/admin/payouts');
  await restore();
  await recover(shop);
  await expect.poll(() => [lost.kept(), account.balance]).toEqual([0, 1900]);
  expect(await shop.operator.ok('GET', '/api/admin/ledger')).toMatchObject({ overpaid: [{ amount: 19, accountId: account.id }], books: [{ due: 0, debts: 19 }] });
  await shop.operator.ok('POST', '/api/admin/payouts');
  expect(account.balance).toBe(0);
  await expectBooksAgree(shop);
});

test('with payouts, a seller and a reseller whose accounts are lost hear of their sales', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: { ...with_payouts, ...mail } });
  const restore = await shop.backUp();
  const { first, seller, buy, resell, release, afterPayouts } = await Parties.gather(shop);
  const [resellerAddress, sellerAddress] = [await addressOf(first), await addressOf(seller)];
  await resell(await buy(first));
  await release();
  await expect.poll(afterPayouts).toEqual([-4300, -6000, 9500, 800]);
  await restore();
  await recover(shop);
  await expect.poll(afterPayouts).toEqual([0, 0, 0, 0]);
  expect((await inbox.take(sellerAddress, /^Sale undone/)).text).toContain('includes your account');
  expect((await inbox.take(resellerAddress, /^Resale undone/)).text).not.toContain('yours again');
  for (const address of [resellerAddress, sellerAddress]) await inbox.take(address, /^Payout taken back/);
});

test('without payouts a seller hears of a lost sale, and mail to someone without an address is listed as failed', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: mail });
  const restore = await shop.backUp();
  const { seller, intent } = await Purchase.paid(shop);
  const address = await addressOf({ caller: seller });
  delete find(shop.stripe.ledger.charges, intent.latest_charge).metadata.buyer_email;
  await restore();
  await recover(shop);
  expect((await inbox.take(address, /^Sale undone: Concert/)).text).toContain('20');
  await expect.poll(() => shop.operator.ok('GET', '/api/admin/mail/failed')).toMatchObject([{ kind: 'payment_returned' }]);
});

test.each(['held', 'off'] as const)('with payouts %s, no ticket is resold until the restored shop knows of its refunds', async (mode) => {
  const shop = await openShop({ settings: mode === 'off' ? {} : with_payouts });
  const payee = async () => (mode === 'off' ? shop.person() : (await onboardedSeller(shop)).seller);
  const [seller, buyer, next] = [await payee(), await payee(), await shop.person()];
  const [refunded, offered] = [await Purchase.paid(shop, { seller, buyer }), await Purchase.paid(shop, { seller, buyer })];
  const offer = ({ ticketId }: Purchase) => buyer.call('POST', `/api/tickets/${ticketId}/resale`, { price: 15 });
  await offer(offered);
  const restore = await shop.backUp();
  await refunded.refund();
  await restore();

  expect((await offer(refunded)).code).toBe('awaits_reconciliation');
  const { id } = await next.ok('POST', '/api/orders', { ticketId: offered.ticketId });
  const pay = () => next.call('POST', '/api/payments', { orderId: id, paymentMethod: 'pm_card_visa' });
  expect((await pay()).code).toBe('awaits_reconciliation');
  await recover(shop);
  expect(await refunded.sale()).toMatchObject({ refunded: 20, items: [{ status: 'void' }] });
  expect((await pay()).status).toBe(201);
});

test('a reseller is told that the restored ticket is still on offer', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: { ...with_payouts, ...mail } });
  const { first, second, buy, offer } = await Parties.gather(shop);
  const bought = await buy(first);
  await expect.poll(async () => (await offer(bought)).status).toBe(200);
  const restore = await shop.backUp();
  await buy(second, { ticketId: bought.ticketId });
  await restore();
  await recover(shop);
  expect((await inbox.take(await addressOf(first), /^Your ticket is back/)).text).toContain('still offered for resale');
});

test.each(['the refund', 'the bounce'])('a buyer who was paid in another way is not paid again from a backup of before %s', async (moment) => {
  const shop = await openShop();
  const { ledger } = shop.stripe;
  const bought = await Purchase.paid(shop);
  let restore = await shop.backUp();
  await bought.refund();
  await expect.poll(bought.refunds).toEqual(['succeeded']);
  if (moment === 'the bounce') restore = await shop.backUp();
  await settleReturned(shop, bought);

  await restore();
  await recover(shop);
  expect(await isWaiting(shop)).toBe(false);
  expect(await bought.sale()).toMatchObject({ refunded: 20, owed: 0, items: [{ status: 'void' }] });
  await shop.operator.ok('POST', `/api/admin/orders/${bought.id}/instructions`, { instruction: 'pay', reason: 'Check' });
  expect([ledger.refunds.size, bought.kept()]).toEqual([1, 2000]);
  expect((await shop.reconcile()).output).not.toContain('gateway=');
});

test('a show is cancelled again after a restore, although its first cancellation had less to refund', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: { ...with_payouts, ...mail } });
  const { first, seller, buy, places, cancelShow, balances } = await Parties.gather(shop);
  const pair = await buy(first, places(2));
  const restore = await shop.backUp();
  await pair.refund(seller.caller, { ticketIds: [pair.ticketId] });
  await cancelShow();
  await expect.poll(() => balances()[0]).toBe(0);
  await restore();
  await cancelShow();
  const { output } = await recover(shop);
  expect(await isWaiting(shop), output).toBe(false);
  await expect.poll(() => booksOf(shop)).toMatchObject({ owed: 0 });
  expect(balances()).toEqual([0, 0, 0, 0]);
  await expectBooksAgree(shop);
  const address = await addressOf(first);
  await expect.poll(() => shop.operator.ok('GET', '/api/admin/mail')).toMatchObject({ waiting: 0 });
  do expect((await inbox.take(address, /^Refund/)).text).toMatch(/^100\.00 USD/m);
  while (inbox.subjectsFor(address).some((subject) => subject.startsWith('Refund')));
});
