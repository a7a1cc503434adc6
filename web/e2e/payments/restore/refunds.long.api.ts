// Refunds across a restore that fail, are repeated, or follow a dispute.
import { describe, expect, test } from 'vitest';
import type { Intent } from '../../stripe/objects';
import { addressOf, openInbox } from '../inbox';
import { booksOf, expectBooksAgree, Parties, with_payouts } from '../parties';
import { openShop, Purchase } from '../scene';
import type { Shop } from '../shop';
import { recover, settleReturned } from './recovery';

test.each(['before', 'after'])('the buyer of a lost order who is paid in another way %s a restore is never paid again', async (moment) => {
  const shop = await openShop();
  const restore = await shop.backUp();
  const lost = await Purchase.paid(shop);
  if (moment === 'before') {
    await lost.refund();
  } else {
    await restore();
    await recover(shop);
  }
  await expect.poll(lost.kept).toBe(0);
  await settleReturned(shop, lost);
  const expectSettled = async () => {
    await expect.poll(() => booksOf(shop)).toMatchObject({ owed: 0 });
    await shop.operator.ok('POST', `/api/admin/orders/${lost.id}/instructions`, { instruction: 'pay', reason: 'Check' });
    expect((await shop.reconcile()).output).not.toContain('gateway=');
    expect([shop.stripe.ledger.refunds.size, lost.kept()]).toEqual([1, 2000]);
  };
  await expectSettled();
  shop.stripe.forgetIdempotencyKeys();
  await restore();
  await recover(shop);
  await expectSettled();
});

test('a show that is cancelled again after a restore does not pay a buyer who was paid in another way', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: { ...with_payouts, ...mail } });
  const { first, seller, buy, showId } = await Parties.gather(shop, 20);
  const address = await addressOf(first);
  const bought = await buy(first);
  const restore = await shop.backUp();
  const cancel = () => seller.caller.ok('POST', `/api/shows/${showId}/cancel`);
  await cancel();
  await expect.poll(() => shop.stripe.ledger.kept(bought.id)).toBe(0);
  await settleReturned(shop, bought);
  await inbox.take(address, /^Your refund is delayed/);
  shop.stripe.forgetIdempotencyKeys();
  await restore();
  await cancel();
  await expect.poll(bought.sale).toMatchObject({ refunded: 20, owed: 0 });
  await recover(shop);
  await expect.poll(() => shop.operator.ok('GET', '/api/admin/mail')).toMatchObject({ waiting: 0 });
  expect(inbox.subjectsFor(address).filter((subject) => subject.includes('delayed'))).toEqual([]);
  expect(shop.stripe.ledger.refunds.size).toBe(1);
  expect((await shop.reconcile()).output).not.toContain('gateway=');
});

test('people are told of a returned refund and a lost resale, and get no void ticket', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: { ...with_payouts, ...mail } });
  const { ledger } = shop.stripe;
  const { first, second, seller, order, pay, buy } = await Parties.gather(shop);
  const [resold, returned] = [await buy(first), await order(second)];
  const restore = await shop.backUp();
  await pay(second, returned);
  await inbox.take(await addressOf(second), /^Your ticket/);
  await returned.refund(seller.caller);
  await expect.poll(() => ledger.kept(returned.id)).toBe(0);
  await first.caller.ok('POST', `/api/tickets/${resold.ticketId}/resale`, { price: 60 });
  await Purchase.paid(shop, { seller: first.caller, ticketId: resold.ticketId });
  await restore();
  for (const refund of ledger.refundsOf(returned.intent)) ledger.failRefund(refund);
  await recover(shop);
  await inbox.take(await addressOf(first), /^Your ticket is back/);
  await inbox.take(await addressOf(second), /^Your refund is delayed/);
  expect(inbox.subjectsFor(await addressOf(second)).filter((subject) => subject.startsWith('Your ticket'))).toEqual([]);
});

describe('a refund that the shop made by itself after the backup takes its ticket back', () => {
  const loseAndWin = async (shop: Shop, intent: Intent, between: () => Promise<unknown>) => {
    const { ledger } = shop.stripe;
    const dispute = ledger.openDispute(intent);
    ledger.closeDispute(dispute, 'lost');
    await between();
    ledger.appealDispute(dispute);
    ledger.closeDispute(dispute, 'won');
  };

  test('from the buyer of a resale who lost an appeal', async () => {
    const shop = await openShop({ settings: with_payouts });
    const { first, buy, resell, balances } = await Parties.gather(shop);
    const bought = await buy(first);
    const resale = await resell(bought);
    const restore = await shop.backUp();
    await loseAndWin(shop, resale.intent, () => expect.poll(bought.sale).toMatchObject({ items: [{ status: 'valid' }] }));
    await expect.poll(() => balances().slice(0, 2)).toEqual([-10000, 0]);
    await restore();
    await recover(shop);
    await expect.poll(bought.sale).toMatchObject({ items: [{ status: 'valid' }] });
    expect((await resale.sale()).items[0]?.status).not.toBe('valid');
    expect(balances().slice(0, 2)).toEqual([-10000, 0]);
    await expectBooksAgree(shop);
  });

  test('from a first buyer, who keeps the other ticket of the order', async () => {
    const shop = await openShop({ settings: with_payouts });
    const { first, buy, places, resell, balances } = await Parties.gather(shop);
    const bought = await buy(first, places(2));
    const resale = await resell(bought);
    const restore = await shop.backUp();
    await loseAndWin(shop, bought.intent, async () => {
      await expect.poll(bought.sale).toMatchObject({ items: [{}, { status: 'void' }] });
      await resale.refund(shop.operator);
      await expect.poll(bought.sale).toMatchObject({ items: [{ status: 'relisted' }, {}] });
    });
    const right = { items: [{ status: 'relisted' }, { status: 'valid' }] };
    await expect.poll(() => balances().slice(0, 2)).toEqual([-10000, 0]);
    await expect.poll(bought.sale).toMatchObject(right);
    await restore();
    await recover(shop);
    await expect.poll(bought.sale).toMatchObject(right);
    expect(balances().slice(0, 2)).toEqual([-10000, 0]);
    await expectBooksAgree(shop);
  });

  test('from a buyer whose payment an earlier restore has returned', async () => {
    const shop = await openShop({ settings: with_payouts });
    const { first, order, pay } = await Parties.gather(shop);
    const placed = await order(first);
    const restore = await shop.backUp();
    await pay(first, placed);
    await restore();
    await first.caller.ok('DELETE', `/api/orders/${placed.id}`);
    await recover(shop);
    await expect.poll(() => shop.stripe.ledger.spentOn(placed.id)).toBe(0);
    await restore();
    await recover(shop);
    await expect.poll(placed.sale).toMatchObject({ refunded: 100, items: [{ status: 'void' }] });
    await expectBooksAgree(shop);
  });
});

test('mail about a failed dashboard refund says what was repaid, or what is still owed', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: { ...with_payouts, ...mail } });
  const { ledger, webhooks } = shop.stripe;
  const { first, second, buy, places, resell } = await Parties.gather(shop);
  const [pair, repaid] = [await buy(first, places(2)), await buy(second)];
  await resell(pair);
  await expect.poll(() => webhooks.pending).toBe(0);
  const restore = await shop.backUp();
  await restore();
  const part = { payment_intent: repaid.intent.id, amount: 2501 };
  for (const refund of [part, { payment_intent: pair.intent.id }]) ledger.failRefund(ledger.createRefund(refund));
  ledger.createRefund(part);
  await recover(shop);
  expect((await inbox.take(await addressOf(second), /^Your refund has failed/)).text).toContain('come to 25.01 USD');
  expect((await inbox.take(await addressOf(first), /^Your refund is delayed/)).text).toMatch(/200\.00[^]*still owed 100\.00 USD of it/);
  await expect.poll(pair.debt).toMatchObject({ owed: 100 });
});

test('a dashboard refund of half the price that failed does not add up with its repeat', async () => {
  const shop = await openShop({ settings: with_payouts });
  const { ledger } = shop.stripe;
  const { first, buy } = await Parties.gather(shop);
  const { intent, sale } = await buy(first);
  const restore = await shop.backUp();
  await restore();
  const half = { payment_intent: intent.id, amount: intent.amount / 2 };
  ledger.failRefund(ledger.createRefund(half));
  ledger.createRefund(half);
  await recover(shop);
  expect(await sale()).toMatchObject({ refunded: 50 });
  expect(await booksOf(shop)).toMatchObject({ owed: 0 });
  expect(await first.caller.ok('GET', '/api/wallet/bought')).toMatchObject([{ status: 'valid' }]);
  await expectBooksAgree(shop);
});

test('if the first of two dashboard refunds has failed, the buyer hears that the ticket is void and the debt names the cause', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: { ...with_payouts, ...mail } });
  const { ledger } = shop.stripe;
  const { first, buy } = await Parties.gather(shop);
  const { intent, debt } = await buy(first);
  await (await shop.backUp())();
  const refunds = [4000, 6000].map((amount) => ledger.createRefund({ payment_intent: intent.id, amount }));
  for (const refund of refunds) refund.created -= 60;
  for (const refund of refunds.slice(0, 1)) ledger.failRefund(refund);
  await recover(shop);
  expect((await inbox.take(await addressOf(first), /^Your refund is delayed/)).text).toMatch(/40\.00 USD[^]*The ticket is no longer valid/);
  expect(await debt()).toMatchObject({ owed: 40, refundStatus: 'failed', failure: 'expired_or_canceled_card' });
  await expectBooksAgree(shop);
});
