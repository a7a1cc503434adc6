// Orders that a restore has lost, and that are also disputed or whose refunds fail.
import { expect, test } from 'vitest';
import { errorReply } from '../../stripe/standIn';
import { addressOf, openInbox } from '../inbox';
import { booksOf, expectBooksAgree, with_payouts } from '../parties';
import { onboardedSeller, openShop, Purchase } from '../scene';
import { recover } from './recovery';

test('the refund of a lost payment is owed and tried again like any other, and waits for a dispute', async () => {
  const shop = await openShop();
  const { ledger } = shop.stripe;
  const restore = await shop.backUp();
  const [refused, disputed] = [await Purchase.paid(shop), await Purchase.paid(shop)];
  const dispute = ledger.openDispute(disputed.intent);
  await restore();
  shop.stripe.failOnce('POST /v1/refunds', () => errorReply(400, 'invalid_request_error'));
  await recover(shop);
  await expect.poll(refused.kept).toBe(0);
  await expect.poll(() => shop.operator.ok('GET', '/api/admin/ledger/disputes')).toMatchObject([{ orderId: disputed.id }]);
  await expect.poll(() => booksOf(shop)).toMatchObject({ owed: 20 });
  expect(await shop.operator.ok('GET', `/api/orders/${disputed.id}/payment`)).toMatchObject({ refunded: 0, owed: 20, refunds: [] });
  ledger.closeDispute(dispute, 'won');
  await expect.poll(disputed.kept).toBe(0);
  await expectBooksAgree(shop);
});

test.each(['account', 'order'])('a seller hears of a lost order’s dispute, from a backup of before the %s', async (moment) => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: mail });
  const { ledger } = shop.stripe;
  const early = moment === 'account' ? await shop.backUp() : undefined;
  const seller = await shop.person();
  const address = await addressOf({ caller: seller });
  const restore = early ?? (await shop.backUp());
  const lost = await Purchase.paid(shop, { seller });
  await restore();
  const dispute = ledger.openDispute(lost.intent);
  await recover(shop);
  expect((await inbox.take(address, /^Payment disputed/)).text).toContain(`lost the order ${lost.id}`);
  ledger.closeDispute(dispute, 'lost');
  expect((await inbox.take(address, /^Payment charged back/)).text).toContain(`lost the order ${lost.id}`);
});

test('the buyer of a lost order under appeal is promised no refund, and gets one when the shop wins', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: mail });
  const { ledger } = shop.stripe;
  const [buyer, seller] = [await shop.person(), await shop.person()];
  const [address, payee] = [await addressOf({ caller: buyer }), await addressOf({ caller: seller })];
  const restore = await shop.backUp();
  const lost = await Purchase.paid(shop, { buyer, seller });
  await restore();
  const dispute = ledger.openDispute(lost.intent);
  ledger.closeDispute(dispute, 'lost');
  ledger.appealDispute(dispute);
  expect((await recover(shop)).output).toContain('it has already gone back to the buyer');
  expect((await inbox.take(address, /^Your payment was charged back/)).text).toContain('its tickets are not valid');
  const sale = () => buyer.ok('GET', `/api/orders/${lost.id}/payment`);
  expect(await sale()).toMatchObject({ refunded: 0, disputed: 20, owed: 0, refunds: [], disputes: [{ reason: dispute.reason, underAppeal: true }] });
  ledger.closeDispute(dispute, 'won');
  await inbox.take(address, /^Your dispute is closed/);
  for (const subject of [/^Chargeback under appeal/, /^Dispute closed/]) expect((await inbox.take(payee, subject)).text).toContain('you get no proceeds');
  expect((await inbox.take(address, /^Refund/)).text).toContain('20.00 USD');
  expect(await sale()).toMatchObject({ refunded: 20, disputed: 0, owed: 0 });
  expect(inbox.subjectsFor(address).join()).not.toContain('Payment returned');
  await expect.poll(lost.kept).toBe(0);
  await expectBooksAgree(shop);
});

test('the buyer of a lost order that was partly charged back is promised no card refund, and sees the payment of the rest', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: mail });
  const { ledger } = shop.stripe;
  const buyer = await shop.person();
  const address = await addressOf({ caller: buyer });
  const restore = await shop.backUp();
  const lost = await Purchase.paid(shop, { buyer });
  await restore();
  const dispute = ledger.openDispute(lost.intent, 500);
  ledger.closeDispute(dispute, 'lost');
  expect((await recover(shop)).output).toContain('15 usd of it is owed to the buyer');
  expect((await inbox.take(address, /^Order lost/)).text).toContain('the other 15.00 USD in another way');
  await expect.poll(() => shop.operator.ok('GET', '/api/admin/ledger/debts')).toMatchObject([{ orderId: lost.id, owed: 15, refundStatus: 'failed' }]);
  await expect.poll(() => shop.operator.ok('GET', '/api/admin/payments/unsettled')).toMatchObject([{ amount: 20, owed: 15 }]);
  await shop.operator.ok('POST', `/api/admin/payments/${lost.intent.metadata.payment}/settle`, { orderId: lost.id, verdict: 'refunded', note: 'By bank transfer' });
  const sale = () => buyer.ok('GET', `/api/orders/${lost.id}/payment`);
  expect(await sale()).toMatchObject({ lost: true, refunded: 15, refundedInAnotherWay: 15, disputed: 5, owed: 0 });
  expect((await inbox.take(address, /^Refund/)).text).toMatch(/^15.00 USD .* in another way/m);

  ledger.appealDispute(dispute);
  ledger.closeDispute(dispute, 'won');
  await expect.poll(sale).toMatchObject({ disputed: 0 });
  expect(await sale()).toMatchObject({ refundedInAnotherWay: 15 });
  await shop.operator.ok('POST', `/api/admin/orders/${lost.id}/instructions`, { instruction: 'pay', reason: 'The card takes refunds again' });
  expect((await inbox.take(address, /^Refund/)).text).toMatch(/^5.00 USD/m);
  await expect.poll(sale).toMatchObject({ refunded: 20, refundedInAnotherWay: 15, owed: 0 });
  expect(lost.kept()).toBe(1500);
});

test('the buyer of a lost order whose dashboard refund had failed is told when the debt is paid', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: mail });
  const { ledger } = shop.stripe;
  const buyer = await shop.person();
  const address = await addressOf({ caller: buyer });
  const restore = await shop.backUp();
  const lost = await Purchase.paid(shop, { buyer });
  await restore();
  ledger.failRefund(ledger.createRefund({ payment_intent: lost.intent.id }));
  await recover(shop);
  await inbox.take(address, /^Payment returned/);
  await shop.operator.ok('POST', `/api/admin/orders/${lost.id}/instructions`, { instruction: 'pay', reason: 'The card works again' });
  expect((await inbox.take(address, /^Refund/)).text).toContain('20.00 USD');
  await expect.poll(lost.kept).toBe(0);
});

test('a seller’s debt for a lost payment that was charged back is recorded again', async () => {
  const shop = await openShop({ settings: with_payouts });
  const { ledger } = shop.stripe;
  const restore = await shop.backUp();
  const { seller, account } = await onboardedSeller(shop);
  const lost = await Purchase.paid(shop, { seller });
  await lost.payOut();
  ledger.payOut(account);
  ledger.closeDispute(ledger.openDispute(lost.intent), 'lost');
  await restore();
  expect((await recover(shop)).output).toContain('it has already gone back to the buyer');
  await expect.poll(() => booksOf(shop)).toMatchObject({ owed: 0, debts: 19 });
  await expectBooksAgree(shop);
});

test('a buyer whose account is lost also hears of a returned refund, and of its payment in another way', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: mail });
  const { ledger } = shop.stripe;
  const restore = await shop.backUp();
  const { id, buyer, intent, kept } = await Purchase.paid(shop);
  const address = await addressOf({ caller: buyer });
  await restore();
  await recover(shop);
  await inbox.take(address, /^Payment returned/);
  await expect.poll(kept).toBe(0);
  for (const refund of ledger.refundsOf(intent)) ledger.failRefund(refund);
  expect((await inbox.take(address, /^Your refund is delayed/)).text).toContain('still owed');
  await shop.operator.ok('POST', `/api/admin/payments/${intent.metadata.payment}/settle`, { orderId: id, verdict: 'refunded', note: 'By bank' });
  expect((await inbox.take(address, /^Refund/)).text).toContain('in another way');
});
