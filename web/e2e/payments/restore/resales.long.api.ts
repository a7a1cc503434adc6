// Resales across a restore, combined with disputes, gifts and refunds.
import { describe, expect, test } from 'vitest';
import { errorReply } from '../../stripe/standIn';
import { freePort } from '../../support/node';
import { addressOf, openInbox } from '../inbox';
import { expectBooksAgree, Parties, with_payouts } from '../parties';
import { approve, openShop, Purchase } from '../scene';
import { isWaiting, recover } from './recovery';

test('a resale’s chargeback is recorded only after the earlier sale’s late win, whatever arrives first', async () => {
  const shop = await openShop({ settings: with_payouts });
  const { ledger, webhooks, faults } = shop.stripe;
  const { first, buy, resell } = await Parties.gather(shop);
  const sale = await buy(first);
  const resale = await resell(sale);
  const dispute = ledger.openDispute(sale.intent);
  ledger.closeDispute(dispute, 'lost');
  await expect.poll(() => webhooks.pending).toBe(0);
  const restore = await shop.backUp();
  ledger.appealDispute(dispute);
  ledger.closeDispute(dispute, 'won');
  await expect.poll(() => webhooks.pending).toBe(0);

  await restore();
  ledger.closeDispute(ledger.openDispute(resale.intent), 'lost');
  expect((await shop.operator.call('POST', `/api/orders/${resale.id}/payment/sync`, {})).code).toBe('awaits_reconciliation');
  faults.set('GET /v1/disputes', (execute, { params }) => (params.charge === sale.intent.latest_charge ? errorReply(500, 'api_error') : execute()));
  await recover(shop);
  expect(await isWaiting(shop)).toBe(true);
  expect(await resale.sale()).toMatchObject({ disputes: [] });
  expect(webhooks.pending).toBeGreaterThan(0);
  faults.clear();
  await recover(shop);
  await expect.poll(() => webhooks.pending).toBe(0);
  await expect.poll(() => sale.sale()).toMatchObject({ refunded: 0, owed: 0, items: [{ status: 'valid' }] });
  await expectBooksAgree(shop);
});

describe('without payouts, a restored offer is not sold', () => {
  async function offered() {
    const shop = await openShop();
    const bought = await Purchase.paid(shop);
    const { seller, buyer, ticketId } = bought;
    const offer = (price: number) => buyer.ok('POST', `/api/tickets/${ticketId}/resale`, { price });
    await offer(4);
    const terms = { seller, ticketId };
    const endings = {
      'a refund': () => bought.refund({ relist: true }),
      'a dearer resale': () => offer(18).then(() => Purchase.paid(shop, terms)),
    };
    const end = async (by: keyof typeof endings) => {
      await endings[by]();
      await expect.poll(bought.refunds).toEqual(['succeeded']);
    };
    const expectUnpayable = async (cheap: Purchase) => {
      expect((await cheap.pay()).body).toMatchObject({ errors: [{ code: 'ticket_withdrawn', message: expect.stringContaining('Nothing was charged') as string }] });
      await cheap.cancel();
      await expect.poll(() => [bought.kept(), cheap.kept()], { timeout: 30_000 }).toEqual([0, 0]);
      await expect.poll(bought.isForSale).toBe(true);
      expect((await Purchase.paid(shop, terms)).kept()).toBe(2000);
      await expectBooksAgree(shop);
    };
    return { shop, bought, terms, end, expectUnpayable };
  }

  test.each(['a refund', 'a dearer resale'] as const)('after %s, to a buyer who reserves it during the wait', async (by) => {
    const { shop, terms, end, expectUnpayable } = await offered();
    const restore = await shop.backUp();
    await end(by);
    await restore();
    const cheap = await Purchase.ordered(shop, terms);
    await recover(shop);
    await expectUnpayable(cheap);
  });

  test('until a later dispute is won', async () => {
    const { shop, bought, terms } = await offered();
    const restore = await shop.backUp();
    const dispute = shop.stripe.ledger.openDispute(bought.intent);
    await restore();
    const cheap = await Purchase.ordered(shop, terms);
    expect(JSON.stringify((await cheap.pay()).body)).toContain('Resales are paused');
    await recover(shop);
    expect((await cheap.pay()).code).toBe('ticket_withdrawn');
    shop.stripe.ledger.closeDispute(dispute, 'won');
    await expect.poll(() => cheap.pay()).toMatchObject({ status: 201 });
  });

  test('to a buyer whose failed payment is still under way in the backup', async () => {
    const { shop, terms, end, expectUnpayable } = await offered();
    const cheap = await Purchase.challenged(shop, terms);
    const restore = await shop.backUp();
    const hasFailed = () => expect.poll(() => cheap.sync().then(cheap.status)).toBe('created');
    cheap.answer(false);
    await hasFailed();
    await cheap.cancel();
    await expect.poll(cheap.isForSale).toBe(true);
    await end('a dearer resale');
    await restore();
    await recover(shop);
    await hasFailed();
    await expectUnpayable(cheap);
  });
});

test('everybody hears of an appeal that was won, also through the reconciliation after a restore', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: { ...with_payouts, ...mail } });
  const { ledger } = shop.stripe;
  const { first, seller, buy, resell } = await Parties.gather(shop);
  const sale = await buy(first);
  const resale = await resell(sale);
  const notice = async (party: typeof first, subject: RegExp) => (await inbox.take(await addressOf(party), subject)).text;
  const expectNotices = async () => {
    expect(await notice(seller, /^Dispute closed/)).toContain(`The order is ${sale.id}`);
    expect(await notice(first, /^Your dispute is closed/)).toContain(`/orders/${sale.id}`);
  };
  const restore = await shop.backUp();
  const dispute = ledger.openDispute(sale.intent);
  ledger.closeDispute(dispute, 'lost');
  await notice(first, /^Proceeds withheld/);
  ledger.appealDispute(dispute);
  ledger.closeDispute(dispute, 'won');
  await expectNotices();
  expect(await notice(first, /^Proceeds no longer withheld/)).toContain(`The order is ${resale.id}`);
  await expect.poll(() => shop.stripe.webhooks.pending).toBe(0);
  await restore();
  await recover(shop);
  await expectNotices();
  expect(await notice(first, /^Your resale stands/)).toContain('None of your proceeds');
});

const outcomes = ['won', 'won, with a backup during the dispute', 'under appeal', 'under appeal, with a backup during the dispute', 'one refund that failed', 'two refunds that failed', 'two refunds that failed, with a key that cannot read when'];

test.each(outcomes)('after a restore, the last mail about a resale whose money went back is true: %s', async (outcome) => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: { ...with_payouts, ...mail } });
  const { ledger, webhooks } = shop.stripe;
  const { first, second, buy, resell } = await Parties.gather(shop);
  const { intent, ticketId, sale, debt } = await resell(await buy(first));
  const [reseller, buyer, holder] = [await addressOf(first), await addressOf(second), await addressOf({ caller: await shop.person() })];
  await expect.poll(async () => (await second.caller.call('POST', `/api/tickets/${ticketId}/transfer`, { email: holder })).status).toBe(200);
  const early = outcome.includes('during') ? ledger.openDispute(intent) : undefined;
  await expect.poll(() => webhooks.pending).toBe(0);
  const restore = await shop.backUp();

  const dispute = outcome.includes('refund') ? undefined : (early ?? ledger.openDispute(intent));
  if (dispute) ledger.closeDispute(dispute, 'lost');
  else for (const amount of outcome.startsWith('one') ? [6000] : [2000, 4000]) ledger.createRefund({ payment_intent: intent.id, amount });
  await inbox.take(reseller, /^Your ticket is back/);
  await inbox.take(holder, /^Ticket no longer valid/);
  await expect.poll(() => webhooks.pending).toBe(0);
  await restore();
  for (const refund of ledger.refundsOf(intent)) {
    refund.created -= 60;
    ledger.failRefund(refund);
  }
  if (outcome.includes('key')) shop.stripe.faults.set('GET /v1/refunds', (execute, { params }) => ('expand' in params ? errorReply(403, 'invalid_request_error') : execute()));
  if (dispute) ledger.appealDispute(dispute);
  if (dispute && outcome.startsWith('won')) ledger.closeDispute(dispute, 'won');

  await recover(shop);
  if (/^won|key/.test(outcome)) {
    expect((await inbox.take(reseller, /^Your resale stands/)).text).toContain('the ticket did not return to you');
    await inbox.take(holder, /^Your tickets are valid/);
    await inbox.take(buyer, dispute ? /^Your dispute is closed/ : /^Your refund has failed/);
  } else {
    await inbox.take(reseller, /^Your ticket is back/);
    await inbox.take(holder, /^Ticket no longer valid/);
    if (dispute) expect(await sale()).toMatchObject({ disputes: [{ status: 'lost', underAppeal: true }] });
    else await expect.poll(debt).toMatchObject({ owed: 60 });
  }
  if (dispute && outcome.startsWith('under')) {
    ledger.closeDispute(dispute, 'won');
    expect((await inbox.take(reseller, /^Dispute closed/)).text).toContain('you get no proceeds');
    await expect.poll(sale).toMatchObject({ refunded: 60 });
  }
  if (outcome.includes('key')) {
    // The sale stands, so nothing is owed, and the failed refunds are listed until another follows.
    expect((await shop.reconcile()).output.match(/^refund_returned /gm)).toHaveLength(2);
    ledger.createRefund({ payment_intent: intent.id, amount: 100 });
  }
  await expectBooksAgree(shop);
  expect([reseller, holder].flatMap((address) => inbox.subjectsFor(address)).join()).not.toMatch(/stands|are valid/);
});

test('a delayed mail that a resale stands is still sent, with what is withheld by then', async () => {
  const { inbox, mail } = await openInbox();
  const outage = { ...mail, 'mail.smtp_url': `smtp://127.0.0.1:${await freePort()}` };
  const shop = await openShop({ settings: { ...with_payouts, ...mail } });
  const { ledger } = shop.stripe;
  const { first, buy, resell } = await Parties.gather(shop);
  await shop.restart({ settings: outage });
  const [reseller, bought] = [await addressOf(first), await buy(first)];
  const resale = await resell(bought);
  await (await shop.backUp())();
  ledger.closeDispute(ledger.openDispute(resale.intent), 'won');
  await recover(shop);
  ledger.closeDispute(ledger.openDispute(bought.intent), 'lost');
  await expect.poll(resale.sale).toMatchObject({ net: 0 });
  await shop.restart({ settings: mail });
  expect((await inbox.take(reseller, /^Your resale stands/)).text).toContain('57.00 USD of your proceeds covers');
});

test('a lost gift that was resold returns to its giver, and a payout that has reached the bank is collected later', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: { ...with_payouts, ...mail } });
  const { first, second, buy, resell, release, afterPayouts } = await Parties.gather(shop);
  const giver = { ...first, caller: await shop.person(), orders: [] };
  const bought = await buy(giver);
  await release();
  const restore = await shop.backUp();
  await giver.caller.ok('POST', `/api/tickets/${bought.ticketId}/transfer`, { email: await addressOf(first) });
  await resell(bought);
  await release();
  await expect.poll(afterPayouts).toEqual([5700, -6000, 9500, 800]);
  shop.stripe.ledger.payOut(first.account);
  await restore();
  await recover(shop);
  expect((await inbox.take(await addressOf(giver), /^Your ticket is back/)).text).toContain('give it again');
  expect((await inbox.take(await addressOf(first), /^Resale undone/)).text).toMatch(/^The shop had a technical fault[^]*you owe them[^]*ask its giver/m);
  await inbox.take(await addressOf(second), /^Payment returned/);
  await expect.poll(afterPayouts).toEqual([5700, 0, 9500, -5200]);
  shop.stripe.ledger.topUp(first.account, 5700);
  await expect.poll(afterPayouts).toEqual([0, 0, 9500, 500]);
});

test('without payouts the reseller hears of a lost resale', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ production: true, settings: mail });
  const seller = await shop.person();
  await approve(shop, seller);
  const { buyer: reseller, ticketId, id: orderId } = await Purchase.paid(shop, { seller });
  const buyer = await shop.person();
  const email = await addressOf({ caller: reseller });
  const restore = await shop.backUp();
  await reseller.ok('POST', `/api/tickets/${ticketId}/resale`, { price: 15 });
  const { id } = await buyer.ok('POST', '/api/orders', { ticketId });
  await buyer.ok('POST', '/api/payments', { orderId: id, paymentMethod: 'pm_card_visa' });
  const spent = () => [orderId, id].map((order) => shop.stripe.ledger.spentOn(order));
  await expect.poll(spent).toEqual([618, 1500]);
  await restore();
  await shop.reconcile(); // the original shop may still be running
  expect(await reseller.ok('GET', `/api/orders/${orderId}/payment`)).toMatchObject({ refunds: [] });
  expect(spent()).toEqual([618, 1500]);
  await recover(shop);
  await expect.poll(spent).toEqual([0, 0]);
  expect((await inbox.take(email, /^Resale undone/)).text).toContain('technical fault');
});

test('without payouts a reseller gets only the resale’s price, although its refund is found before its payment', async () => {
  const shop = await openShop();
  const bought = await Purchase.paid(shop, { card: 'pm_card_pendingRefund' });
  const { buyer: reseller, ticketId } = bought;
  await reseller.ok('POST', `/api/tickets/${ticketId}/resale`, { price: 15 });
  const buyer = await shop.person();
  const { id } = await buyer.ok('POST', '/api/orders', { ticketId });
  // A pending refund makes the restored order read its refunds by itself.
  await bought.refund({ amount: 1 });
  const restore = await shop.backUp();
  await buyer.ok('POST', '/api/payments', { orderId: id, paymentMethod: 'pm_card_visa' });
  await expect.poll(bought.refunds).toEqual(['pending', 'pending']);
  await restore();
  await expect.poll(bought.refunds).toEqual(['pending', 'pending']);
  await recover(shop);
  expect(await bought.sale()).toMatchObject({ owed: 14.82, refunds: [{ amount: 1 }, { amount: 13.82 }] });
  expect(await buyer.ok('GET', `/api/orders/${id}/payment`)).toMatchObject({ items: [{ status: 'valid' }] });
});
