// A restored backup lacks what happened at Stripe after it was taken. Reconciliation catches up.
import { describe, expect, test } from 'vitest';
import type { Ledger, SellerBalance } from '../../src/lib/schema';
import { find, type Intent, type Transfer } from '../stripe/objects';
import { errorReply } from '../stripe/standIn';
import { freePort } from '../support/node';
import { addressOf, openInbox } from './inbox';
import { booksOf, expectBooksAgree, Parties, payoutSettings } from './parties';
import { onboardedSeller, openShop, Purchase } from './scene';
import type { Shop } from './shop';

const isWaiting = async ({ operator }: Shop) => (await operator.ok<Ledger>('GET', '/api/admin/ledger')).restoredAt !== undefined;
const recover = (shop: Shop) => shop.reconcile('--original-stopped');
const writes = ({ stripe }: Shop) => stripe.calls.filter(({ endpoint }) => endpoint.startsWith('POST')).length;

/** A paid intent with Usher's metadata that this shop never made. */
function paymentElsewhere({ stripe: { ledger } }: Shop, digit: string, shift_s: number, metadata = {}): Intent {
  const names = { order: digit.repeat(24), payment: digit.repeat(24), ...metadata };
  const intent = ledger.createIntent({ amount: 2000, currency: 'usd', confirm: true, payment_method: 'pm_card_visa', metadata: names });
  for (const object of [intent, find(ledger.charges, intent.latest_charge)]) object.created += shift_s;
  return intent;
}

describe.each(['held', 'direct'] as const)('with payouts %s', (mode) => {
  test('later payments are adopted or refunded, later refunds reach their tickets, and no payout is repeated', async () => {
    const { inbox, mail } = await openInbox();
    const shop = await openShop({ settings: { ...payoutSettings(mode), ...mail } });
    const { ledger, webhooks } = shop.stripe;
    const { first, second, seller, order, pay, buy, places, release, afterPayouts, balances } = await Parties.gather(shop);
    const [pair, disputed] = [await buy(first, places(2)), await buy(first)];
    const [adopted, paidTwice] = [await order(second), await order(second)];
    await release();
    const restore = await shop.backUp();

    const ticketIds = [(await pair.sale()).items[1]?.ticketId];
    await pair.refund(seller.caller, { ticketIds, relist: true });
    ledger.closeDispute(ledger.openDispute(disputed.intent), 'lost');
    for (const each of [adopted, paidTwice]) await pay(second, each);
    const lost = await buy(second);
    await expect.poll(() => webhooks.pending).toBe(0);
    await expect.poll(afterPayouts).toEqual(mode === 'held' ? [-10000, -30000, 9500, 30500] : [-10000, -30000, 38000, 2000]);

    await restore();
    await pay(second, paidTwice);
    expect((await pair.refund(seller.caller)).code).toBe('awaits_reconciliation');
    expect((await shop.operator.call('POST', '/api/admin/payouts')).code).toBe('awaits_reconciliation');
    const { output } = await recover(shop);
    expect(output.split('\n').filter((line) => line.includes('gateway=') && !line.endsWith('(repaired)'))).toEqual([]);
    expect(await isWaiting(shop), output).toBe(false);

    expect(await adopted.sale()).toMatchObject({ orderStatus: 'complete', net: 95, items: [{ status: 'valid' }] });
    expect(await pair.sale()).toMatchObject({ refunded: 100, items: [{ status: 'valid' }, { status: 'relisted' }] });
    expect(await disputed.sale()).toMatchObject({ items: [{ status: 'void' }] });
    await expect.poll(() => [lost, paidTwice].map(({ id }) => ledger.spentOn(id))).toEqual([0, 10000]);
    const address = await addressOf(second);
    expect((await inbox.take(address, /Payment returned: Gala/)).text).toContain('100.00');
    await inbox.take(address, /^Refund/);
    if (mode === 'held') expect(await afterPayouts()).toEqual([-10000, -20000, 9500, 20500]);
    await release();
    await expect.poll(afterPayouts).toEqual([-10000, -20000, 28500, 1500]);
    await expectBooksAgree(shop);
    expect(balances()).toEqual([-10000, -20000, 28500, 1500]);
  });
});

test('a restore does not end while a reversed transfer could not be recorded', async () => {
  const shop = await openShop({ settings: payoutSettings('direct') });
  const { ledger, faults } = shop.stripe;
  const { first, buy } = await Parties.gather(shop);
  await buy(first);
  const restore = await shop.backUp();
  ledger.reverse([...ledger.transfers.values()][0] as Transfer, { amount: 2000, refund_application_fee: true });
  await restore();

  faults.set('GET /v1/refunds', (execute, { params }) => ('created' in params ? execute() : errorReply(500, 'api_error')));
  expect((await recover(shop)).output).toContain('transfer_mismatch');
  expect(await isWaiting(shop)).toBe(true);
  faults.clear();
  await recover(shop);
  expect(await isWaiting(shop)).toBe(false);
  await expectBooksAgree(shop);
});

test('a chargeback that was won after the backup does not add up with a later refund', async () => {
  const shop = await openShop({ settings: payoutSettings('held') });
  const { ledger, webhooks } = shop.stripe;
  const { first, seller, buy } = await Parties.gather(shop);
  const sale = await buy(first);
  const disputeIs = (status: string) => expect.poll(() => sale.sale()).toMatchObject({ disputes: [{ status }] });
  const dispute = ledger.openDispute(sale.intent, 6000);
  ledger.closeDispute(dispute, 'lost');
  await disputeIs('lost');
  const restore = await shop.backUp();
  ledger.appealDispute(dispute);
  ledger.closeDispute(dispute, 'won');
  await disputeIs('won');
  await sale.refund(seller.caller, { amount: 50 });
  await expect.poll(() => webhooks.pending).toBe(0);

  await restore();
  await recover(shop);
  expect(await sale.sale()).toMatchObject({ refunded: 50, items: [{ status: 'valid' }] });
  expect(await first.caller.ok('GET', `/api/orders/${sale.id}/history`)).not.toContainEqual(expect.objectContaining({ event: 'ticket_returned' }));
  await expectBooksAgree(shop);
});

test('a resale’s chargeback is recorded only after the earlier sale’s late win, whatever arrives first', async () => {
  const shop = await openShop({ settings: payoutSettings('held') });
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

test.each(['held', 'off'] as const)('with payouts %s, no ticket is resold until the restored shop knows of its refunds', async (mode) => {
  const shop = await openShop({ settings: mode === 'off' ? {} : payoutSettings(mode) });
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
    await expect.poll(cheap.pay).toMatchObject({ status: 201 });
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

test('a scheduled run ends a restore only if nothing was lost, and never moves money', async () => {
  const shop = await openShop({ settings: { 'payments.reconcile_every': '1s' } });
  const { seller, buyer } = await Purchase.paid(shop);
  const hasRun = () => expect.poll(() => shop.metric('usher_reconcile_completed_seconds')).toBeGreaterThan(0);
  await hasRun();
  const restore = await shop.backUp();
  await restore();
  await expect.poll(() => isWaiting(shop)).toBe(false);

  const lost = await Purchase.paid(shop, { seller, buyer });
  const challenged = await Purchase.challenged(shop, { seller, buyer });
  await restore();
  const before = writes(shop);
  await hasRun();
  expect([await isWaiting(shop), writes(shop)]).toEqual([true, before]);
  await recover(shop);
  await expect.poll(async () => [await isWaiting(shop), lost.kept(), challenged.intent.status]).toEqual([false, 0, 'canceled']);
});

test('a payee hears that an inquiry has taken no money', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: mail });
  const { seller, intent } = await Purchase.paid(shop);
  const restore = await shop.backUp();
  shop.stripe.ledger.openInquiry(intent);
  const notice = async () => (await inbox.take(await addressOf({ caller: seller }), /^Bank inquiry/)).text;
  expect(await notice()).toContain('taken no money so far');
  await restore();
  await recover(shop);
  expect(await notice()).toContain('taken no money so far');
});

test('everybody hears of an appeal that was won, also through the reconciliation after a restore', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: { ...payoutSettings('held'), ...mail } });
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
  const shop = await openShop({ settings: { ...payoutSettings('held'), ...mail } });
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
  await expectBooksAgree(shop);
  expect([reseller, holder].flatMap((address) => inbox.subjectsFor(address)).join()).not.toMatch(/stands|are valid/);
});

test('a delayed mail that a resale stands is still sent, with what is withheld by then', async () => {
  const { inbox, mail } = await openInbox();
  const outage = { ...mail, 'mail.smtp_url': `smtp://127.0.0.1:${await freePort()}` };
  const shop = await openShop({ settings: { ...payoutSettings('held'), ...outage } });
  const { ledger } = shop.stripe;
  const { first, buy, resell } = await Parties.gather(shop);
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

test('the payments of another shop, or of a copy that is still selling, are not touched', async () => {
  const shop = await openShop();
  const { ledger } = shop.stripe;
  const { seller, buyer } = await Purchase.paid(shop);
  const restore = await shop.backUp();
  const lost = await Purchase.paid(shop, { seller, buyer });
  for (const [digit, shift_s] of [['1', -3600], ['2', 0]] as const) paymentElsewhere(shop, digit, shift_s, { buyer: '3'.repeat(24) });
  await restore();

  const byCopy = paymentElsewhere(shop, '4', 60, { buyer: lost.intent.metadata.buyer });
  const before = writes(shop);
  expect((await recover(shop)).progress).toContain('another copy');
  expect([await isWaiting(shop), writes(shop)]).toEqual([true, before]);

  ledger.createRefund({ payment_intent: byCopy.id });
  await recover(shop);
  await expect.poll(lost.kept).toBe(0);
  expect([await isWaiting(shop), lost.kept(), ledger.kept('1'.repeat(24)), ledger.kept('2'.repeat(24))]).toEqual([false, 0, 2000, 2000]);
});

test('a lost payment is refunded although its seller has withdrawn it, and becomes the seller’s debt', async () => {
  const shop = await openShop({ settings: payoutSettings('direct') });
  const { seller, account } = await onboardedSeller(shop);
  const debt = async () => (await seller.ok<SellerBalance>('GET', '/api/seller/balance')).live.debt;
  const restore = await shop.backUp();
  const lost = await Purchase.paid(shop, { seller });
  shop.stripe.ledger.payOut(account);
  await restore();
  expect((await recover(shop)).output).toMatch(/it is owed to the buyer \(repaired\)/);
  await expect.poll(async () => [await isWaiting(shop), lost.kept(), await debt()]).toEqual([false, 0, 19]);
  await expect.poll(() => shop.operator.ok('GET', '/api/admin/ledger/debts')).toMatchObject([{ orderId: lost.id, payeeDebt: 19, advanced: 19 }]);
  await expectBooksAgree(shop);
  shop.stripe.ledger.topUp(account, 1900);
  await expect.poll(async () => [account.balance, await debt()]).toEqual([0, 0]);
  await expectBooksAgree(shop);
});

test('real money is refunded only once the original shop is said to be stopped, and a lost buyer is told', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: mail });
  const adopted = await Purchase.ordered(shop);
  const restore = await shop.backUp();
  await adopted.pay();
  const lost = await Purchase.paid(shop);
  const address = await addressOf({ caller: lost.buyer });
  await restore();
  const before = writes(shop);
  expect((await shop.reconcile()).output).toMatch(/it now pays for its order[^]*lost 1 payment [^]*--original-stopped/);
  expect([await isWaiting(shop), writes(shop)]).toEqual([true, before]);
  await recover(shop);
  await expect.poll(async () => [await isWaiting(shop), adopted.kept(), lost.kept()]).toEqual([false, 2000, 0]);
  expect((await inbox.take(address, /Payment returned: Concert/)).text).toMatch(/your order [0-9a-f]{24} for[^]*20\.00/);
});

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
  expect((await inbox.take(address, /^Order lost/)).text).toContain('the remaining 15.00 USD in another way');
  await expect.poll(() => shop.operator.ok('GET', '/api/admin/ledger/debts')).toMatchObject([{ orderId: lost.id, owed: 15, refundStatus: 'failed' }]);
  await expect.poll(() => shop.operator.ok('GET', '/api/admin/payments/unsettled')).toMatchObject([{ amount: 20, owed: 15 }]);
  await shop.operator.ok('POST', `/api/admin/payments/${lost.intent.metadata.payment}/settle`, { orderId: lost.id, verdict: 'refunded', note: 'By bank transfer' });
  const sale = () => buyer.ok('GET', `/api/orders/${lost.id}/payment`);
  expect(await sale()).toMatchObject({ lost: true, refunded: 15, refundedInAnotherWay: 15, disputed: 5, owed: 0 });
  expect((await inbox.take(address, /^Refund/)).text).toMatch(/^15.00 USD .* in another way/);

  ledger.appealDispute(dispute);
  ledger.closeDispute(dispute, 'won');
  await expect.poll(sale).toMatchObject({ disputed: 0 });
  expect(await sale()).toMatchObject({ refundedInAnotherWay: 15 });
  await shop.operator.ok('POST', `/api/admin/orders/${lost.id}/instructions`, { instruction: 'pay', reason: 'The card takes refunds again' });
  expect((await inbox.take(address, /^Refund/)).text).toMatch(/^5.00 USD/);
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
  const shop = await openShop({ settings: payoutSettings('direct') });
  const { ledger } = shop.stripe;
  const restore = await shop.backUp();
  const { seller, account } = await onboardedSeller(shop);
  const lost = await Purchase.paid(shop, { seller });
  ledger.payOut(account);
  ledger.closeDispute(ledger.openDispute(lost.intent), 'lost');
  await restore();
  expect((await recover(shop)).output).toContain('it has already gone back to the buyer');
  await expect.poll(() => booksOf(shop)).toMatchObject({ owed: 0, debts: 19 });
  await expectBooksAgree(shop);
});

test('a payout to a seller whom the restore has lost is recorded, and taken back with its lost sale', async () => {
  const shop = await openShop({ settings: payoutSettings('held') });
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

/** The bank returns the purchase's refunds, and the operator pays the buyer in another way. */
async function settleReturned(shop: Shop, { id, intent }: Pick<Purchase, 'id' | 'intent'>): Promise<void> {
  const { ledger } = shop.stripe;
  for (const refund of ledger.refundsOf(intent)) ledger.failRefund(refund);
  // The amount is also owed while the refund is still under way.
  await expect.poll(() => shop.operator.ok('GET', '/api/admin/ledger/debts')).toMatchObject([{ orderId: id, refundStatus: 'failed' }]);
  await expect.poll(() => booksOf(shop)).toMatchObject({ owed: 20 });
  await shop.operator.ok('POST', `/api/admin/payments/${intent.metadata.payment}/settle`, { orderId: id, verdict: 'refunded', note: 'By bank transfer' });
  await expect.poll(() => find(ledger.charges, intent.latest_charge).metadata.other_refunds_minor).toBe('2000');
}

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

test('a payment by hand during a dispute is recorded only on request, and no refund follows it', async () => {
  const shop = await openShop({ settings: payoutSettings('held') });
  const { first, buy, places, cancelShow } = await Parties.gather(shop);
  const { id, intent } = await buy(first, places(1));
  shop.stripe.ledger.openDispute(intent);
  await expect.poll(() => shop.operator.ok<unknown[]>('GET', '/api/admin/ledger/disputes')).toHaveLength(1);
  await cancelShow();
  await expect.poll(() => shop.operator.ok<unknown[]>('GET', '/api/admin/ledger/debts')).toHaveLength(1);
  const path = `/api/admin/payments/${intent.metadata.payment}/settle`;
  const verdict = { orderId: id, verdict: 'refunded', note: 'By bank' };
  await expect(shop.operator.ok('POST', path, verdict)).rejects.toThrow('despiteDispute');
  await shop.operator.ok('POST', path, { ...verdict, despiteDispute: true });
  expect(await booksOf(shop)).toMatchObject({ owed: 0 });
});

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

test('of two lost payments for one order, the one that was not refunded buys the ticket', async () => {
  const shop = await openShop();
  const purchase = await Purchase.ordered(shop);
  const restore = await shop.backUp();
  await purchase.pay();
  await restore();
  await purchase.pay();
  for (let round = 0; round < 2; ++round) {
    if (round > 0) await restore();
    await recover(shop);
    await expect.poll(purchase.kept).toBe(2000);
    expect(await purchase.sale()).toMatchObject({ orderStatus: 'complete', refunded: 0, items: [{ status: 'valid' }] });
  }
  await expectBooksAgree(shop);
});

test('a show that is cancelled again after a restore does not pay a buyer who was paid in another way', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: { ...payoutSettings('held'), ...mail } });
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
  const shop = await openShop({ settings: { ...payoutSettings('held'), ...mail } });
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
    const shop = await openShop({ settings: payoutSettings('held') });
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
    const shop = await openShop({ settings: payoutSettings('held') });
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
    const shop = await openShop({ settings: payoutSettings('held') });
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

test.each(['held', 'direct'] as const)('with payouts %s, a seller and a reseller whose accounts are lost hear of their sales', async (mode) => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: { ...payoutSettings(mode), ...mail } });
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
  if (mode === 'held') for (const address of [resellerAddress, sellerAddress]) await inbox.take(address, /^Payout taken back/);
});

test('a reseller is told that the restored ticket is still on offer', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: { ...payoutSettings('held'), ...mail } });
  const { first, second, buy, offer } = await Parties.gather(shop);
  const bought = await buy(first);
  await expect.poll(async () => (await offer(bought)).status).toBe(200);
  const restore = await shop.backUp();
  await buy(second, { ticketId: bought.ticketId });
  await restore();
  await recover(shop);
  expect((await inbox.take(await addressOf(first), /^Your ticket is back/)).text).toContain('still offered for resale');
});

test('a lost gift that was resold returns to its giver, and a payout that has reached the bank is collected later', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: { ...payoutSettings('held'), ...mail } });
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
  expect((await inbox.take(await addressOf(first), /^Resale undone/)).text).toMatch(/^The shop had a technical fault[^]*you owe them[^]*ask its giver/);
  await inbox.take(await addressOf(second), /^Payment returned/);
  await expect.poll(afterPayouts).toEqual([5700, 0, 9500, -5200]);
  shop.stripe.ledger.topUp(first.account, 5700);
  await expect.poll(afterPayouts).toEqual([0, 0, 9500, 500]);
});

test.each(['account', 'gift', 'resale'])('without payouts the giver and the reseller hear of a lost resale, from a backup of before the %s', async (moment) => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: mail });
  const { buyer: giver, ticketId, id: orderId } = await Purchase.paid(shop);
  let restore = await shop.backUp();
  const [reseller, buyer] = [await shop.person(), await shop.person()];
  const email = await addressOf({ caller: reseller });
  if (moment === 'gift') restore = await shop.backUp();
  await giver.ok('POST', `/api/tickets/${ticketId}/transfer`, { email });
  if (moment === 'resale') restore = await shop.backUp();
  await reseller.ok('POST', `/api/tickets/${ticketId}/resale`, { price: 15 });
  const { id } = await buyer.ok('POST', '/api/orders', { ticketId });
  await buyer.ok('POST', '/api/payments', { orderId: id, paymentMethod: 'pm_card_visa' });
  const spent = () => [orderId, id].map((order) => shop.stripe.ledger.spentOn(order));
  await expect.poll(spent).toEqual([500, 1500]);
  await restore();
  await shop.reconcile(); // the original shop may still be running
  expect(await giver.ok('GET', `/api/orders/${orderId}/payment`)).toMatchObject({ refunds: [] });
  expect(spent()).toEqual([500, 1500]);
  await recover(shop);
  await expect.poll(spent).toEqual([0, 0]);
  for (const address of [email, await addressOf({ caller: giver })]) expect((await inbox.take(address, /^Resale undone/)).text).toContain('technical fault');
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
  expect(await bought.sale()).toMatchObject({ owed: 16, refunds: [{ amount: 1 }, { amount: 15 }] });
  expect(await buyer.ok('GET', `/api/orders/${id}/payment`)).toMatchObject({ items: [{ status: 'valid' }] });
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

test('a show is cancelled again after a restore, although its first cancellation had less to refund', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: { ...payoutSettings('held'), ...mail } });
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
  do expect((await inbox.take(address, /^Refund/)).text).toMatch(/^100\.00 USD/);
  while (inbox.subjectsFor(address).some((subject) => subject.startsWith('Refund')));
});

test('mail about a failed dashboard refund says what was repaid, or what is still owed', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: { ...payoutSettings('held'), ...mail } });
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
  const shop = await openShop({ settings: payoutSettings('held') });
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
  const shop = await openShop({ settings: { ...payoutSettings('held'), ...mail } });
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
