// A restored backup lacks what happened at Stripe after it was taken. Reconciliation catches up.
import { describe, expect, test } from 'vitest';
import { find, type Intent, type Transfer } from '../../stripe/objects';
import { errorReply } from '../../stripe/standIn';
import { addressOf, openInbox } from '../inbox';
import { expectBooksAgree, Parties, with_payouts } from '../parties';
import { approve, openShop, Purchase } from '../scene';
import type { Shop } from '../shop';
import { isWaiting, recover } from './recovery';

const writes = ({ stripe }: Shop) => stripe.calls.filter(({ endpoint }) => endpoint.startsWith('POST')).length;

/** A paid intent with Usher's metadata that this shop never made. */
function paymentElsewhere({ stripe: { ledger } }: Shop, digit: string, shift_s: number, metadata = {}): Intent {
  const names = { order: digit.repeat(24), payment: digit.repeat(24), ...metadata };
  const intent = ledger.createIntent({ amount: 2000, currency: 'usd', confirm: true, payment_method: 'pm_card_visa', metadata: names });
  for (const object of [intent, find(ledger.charges, intent.latest_charge)]) object.created += shift_s;
  return intent;
}

describe('with payouts', () => {
  test('later payments are adopted or refunded, later refunds reach their tickets, and no payout is repeated', async () => {
    const { inbox, mail } = await openInbox();
    const shop = await openShop({ settings: { ...with_payouts, ...mail } });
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
    await expect.poll(afterPayouts).toEqual([-10000, -30000, 9500, 30500]);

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
    expect(await afterPayouts()).toEqual([-10000, -20000, 9500, 20500]);
    await release();
    await expect.poll(afterPayouts).toEqual([-10000, -20000, 28500, 1500]);
    await expectBooksAgree(shop);
    expect(balances()).toEqual([-10000, -20000, 28500, 1500]);
  });
});

test('a restore does not end while a reversed transfer could not be recorded', async () => {
  const shop = await openShop({ settings: with_payouts });
  const { ledger, faults } = shop.stripe;
  const { first, buy, release, runPayouts } = await Parties.gather(shop);
  await buy(first);
  await release();
  await runPayouts();
  const restore = await shop.backUp();
  ledger.reverse([...ledger.transfers.values()][0] as Transfer, { amount: 2000 });
  await restore();

  faults.set('GET /v1/transfers', (execute, { params }) => ('transfer_group' in params ? errorReply(500, 'api_error') : execute()));
  expect((await recover(shop)).exitCode).not.toBe(0);
  expect(await isWaiting(shop)).toBe(true);
  faults.clear();
  await recover(shop);
  expect(await isWaiting(shop)).toBe(false);
  await expectBooksAgree(shop);
});

test('a chargeback that was won after the backup does not add up with a later refund', async () => {
  const shop = await openShop({ settings: with_payouts });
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

test('real money is refunded only once the original shop is said to be stopped, and a lost buyer is told', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ production: true, settings: mail });
  const seller = await shop.person();
  await approve(shop, seller);
  const adopted = await Purchase.ordered(shop, { seller });
  const restore = await shop.backUp();
  await adopted.pay();
  const lost = await Purchase.paid(shop, { seller });
  const address = await addressOf({ caller: lost.buyer });
  await restore();
  const before = writes(shop);
  expect((await shop.reconcile()).output).toMatch(/it now pays for its order[^]*lost 1 payment [^]*--original-stopped/);
  expect([await isWaiting(shop), writes(shop)]).toEqual([true, before]);
  await recover(shop);
  await expect.poll(async () => [await isWaiting(shop), adopted.kept(), lost.kept()]).toEqual([false, 2000, 0]);
  expect((await inbox.take(address, /Payment returned: Concert/)).text).toMatch(/your order [0-9a-f]{24} for[^]*20\.00/);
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
