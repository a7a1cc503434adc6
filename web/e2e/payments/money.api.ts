// Where refunds, disputes, resales and payouts meet: every party's balance at Stripe, to the cent.
import { afterEach, beforeAll, describe, expect, test } from 'vitest';
import type { OpenDispute, Pass } from '../../src/lib/schema';
import { addressOf, openInbox } from './inbox';
import { booksOf, expectBooksAgree, Parties, with_payouts } from './parties';
import { openShop, quick } from './scene';
import { Shop } from './shop';

describe('with payouts', () => {
  let shop: Shop;
  beforeAll(async () => {
    shop = await Shop.open({ settings: { ...quick, ...with_payouts } });
    return () => shop.close();
  });
  afterEach(() => expectBooksAgree(shop));

  test('a show that is cancelled before the seller has withdrawn refunds every buyer', async () => {
    const { first, second, buy, resell, cancelShow, balances, afterPayouts } = await Parties.gather(shop);
    await resell(await buy(first));
    await buy(second);
    expect(await afterPayouts()).toEqual([-10000, -16000, 0, 26000]);
    await cancelShow();
    await expect.poll(balances).toEqual([0, 0, 0, 0]);
  });

  test('after the seller has withdrawn, a cancellation is owed, and is paid once it is covered', async () => {
    const { first, second, seller, buy, payOutSeller, cancelShow, afterPayouts } = await Parties.gather(shop);
    const orders = [await buy(first), await buy(second)];
    await payOutSeller();
    await cancelShow();
    for (const { debt } of orders) await expect.poll(debt).toMatchObject({ owed: 100, payeeDebt: 95, awaitsCover: true });
    expect(await afterPayouts()).toEqual([-10000, -10000, 19000, 1000]);
    shop.stripe.ledger.topUp(seller.account, 19000);
    await expect.poll(afterPayouts).toEqual([0, 0, 0, 0]);
    for (const { debt } of orders) await expect.poll(debt).toBeUndefined();
  });

  test('only the operator can refund what the seller’s money does not cover', async () => {
    const { seller, buy, payOutSeller, balances, afterPayouts } = await Parties.gather(shop, 1000);
    const { refund, sale, debt } = await buy(seller);
    await payOutSeller();
    for (let press = 0; press < 2; ++press) {
      await refund(seller.caller);
      await expect.poll(async () => (await sale()).refunds.at(press)?.status).toBe('failed');
    }
    expect(balances()).toEqual([0, 0, -5000, 5000]);
    await refund(shop.operator);
    await expect.poll(balances).toEqual([0, 0, 95000, -95000]);
    await expect.poll(debt).toMatchObject({ owed: 0, payeeDebt: 950, advanced: 950 });
    shop.stripe.ledger.topUp(seller.account, 95000);
    await expect.poll(afterPayouts).toEqual([0, 0, 0, 0]);
    await expect.poll(debt).toBeUndefined();
  });

  test('the operator’s first refund is paid although the seller has withdrawn', async () => {
    const { first, seller, buy, payOutSeller, balances, afterPayouts } = await Parties.gather(shop);
    const { refund, debt } = await buy(first);
    await payOutSeller();
    expect((await refund(shop.operator)).body.status).toBe('succeeded');
    expect(balances()).toEqual([0, 0, 9500, -9500]);
    await expect.poll(debt).toMatchObject({ owed: 0, payeeDebt: 95, advanced: 95 });
    shop.stripe.ledger.topUp(seller.account, 9500);
    await expect.poll(afterPayouts).toEqual([0, 0, 0, 0]);
    await expect.poll(debt).toBeUndefined();
  });

  test('a resale covers a chargeback of the sale before it, and an appeal gives everything back', async () => {
    const { ledger } = shop.stripe;
    const { first, buy, resell, release, afterPayouts } = await Parties.gather(shop);
    const bought = await buy(first);
    const resale = await resell(bought);
    const dispute = ledger.openDispute(bought.intent);
    ledger.closeDispute(dispute, 'lost');
    await expect.poll(bought.sale).toMatchObject({ disputes: [{ status: 'lost' }], payout: { covered: 57 } });
    await release();
    await expect.poll(afterPayouts).toEqual([0, -6000, 5415, 585]);
    expect(await resale.sale()).toMatchObject({ items: [{ status: 'valid' }] });
    ledger.appealDispute(dispute);
    await expectBooksAgree(shop);
    ledger.closeDispute(dispute, 'won');
    await expect.poll(afterPayouts).toEqual([-4300, -6000, 9500, 800]);
  });

  test('a ticket that a chargeback has voided is valid again once the shop wins on appeal', async () => {
    const { ledger } = shop.stripe;
    const { first, buy, release, afterPayouts } = await Parties.gather(shop);
    const bought = await buy(first);
    const dispute = ledger.openDispute(bought.intent);
    ledger.closeDispute(dispute, 'lost');
    await expect.poll(bought.sale).toMatchObject({ items: [{ status: 'void' }] });
    ledger.appealDispute(dispute);
    ledger.closeDispute(dispute, 'won');
    await expect.poll(bought.sale).toMatchObject({ items: [{ status: 'valid' }] });
    await release();
    await expect.poll(afterPayouts).toEqual([-10000, 0, 9500, 500]);
  });

  test('an open dispute is listed with its deadline, and its ticket is not resold', async () => {
    const { first, buy, offer, release, afterPayouts } = await Parties.gather(shop);
    const bought = await buy(first);
    const dispute = shop.stripe.ledger.openDispute(bought.intent);
    const listed = async () => (await shop.operator.ok<OpenDispute[]>('GET', '/api/admin/ledger/disputes')).find(({ id }) => id === dispute.id)?.answerBy;
    await expect.poll(listed).toBe(new Date((dispute.evidence_details.due_by ?? 0) * 1000).toISOString());
    await expect.poll(() => shop.stripe.webhooks.pending).toBe(0);
    expect((await offer(bought)).code).toBe('payment_disputed');
    await release();
    expect(await afterPayouts()).toEqual([0, 0, 0, 0]);
    await expectBooksAgree(shop);
    shop.stripe.ledger.closeDispute(dispute, 'won');
    await expect.poll(afterPayouts).toEqual([-10000, 0, 9500, 500]);
  });

  test('a prevented dispute is lost if it refunded the buyer, and otherwise won', async () => {
    const { first, second, buy, release, afterPayouts } = await Parties.gather(shop);
    const [refunded, blocked] = [await buy(first), await buy(second)];
    shop.stripe.ledger.preventDispute(refunded.intent, 'refunded');
    shop.stripe.ledger.preventDispute(blocked.intent, 'blocked');
    await expect.poll(refunded.sale).toMatchObject({ disputes: [{ status: 'lost' }], items: [{ status: 'void' }] });
    await expect.poll(blocked.sale).toMatchObject({ disputes: [{ status: 'won' }], items: [{ status: 'valid' }] });
    await release();
    await expect.poll(afterPayouts).toEqual([0, -10000, 9500, 500]);
  });

  test('while Stripe is still making a refund, its ticket neither admits nor changes hands', async () => {
    const { first, second, seller, buy, offer, balances } = await Parties.gather(shop);
    const bought = await buy(first);
    const { ticketId } = bought;
    await expect.poll(async () => (await offer(bought)).status).toBe(200);
    let finish: (() => void) | undefined;
    shop.stripe.failOnce('POST /v1/refunds', (execute) => new Promise((reply) => (finish = () => reply(execute()))));
    const refunding = bought.refund(seller.caller);
    await expect.poll(() => finish).toBeDefined();
    const answers = [await second.caller.call('POST', '/api/orders', { ticketId }), await seller.caller.call('POST', '/api/check-ins', { ticketId })];
    finish?.();
    expect(answers.map(({ code }) => code)).toEqual(['ticket_withdrawn', 'refund_in_progress']);
    expect((await refunding).status).toBe(201);
    await expect.poll(balances).toEqual([0, 0, 0, 0]);
  });

  test('refunding a resale gives the ticket back to the reseller', async () => {
    const { first, buy, resell, release, afterPayouts } = await Parties.gather(shop);
    const bought = await buy(first);
    await (await resell(bought)).refund(shop.operator);
    await expect.poll(async () => (await first.caller.call<Pass>('GET', `/api/tickets/${bought.ticketId}/code`)).body.status).toBe('valid');
    await release();
    await expect.poll(afterPayouts).toEqual([-10000, 0, 9500, 500]);
  });

  test('with one of four tickets charged back, a cancellation owes the other three', async () => {
    const { first, buy, places, cancelShow, afterPayouts } = await Parties.gather(shop);
    const { intent, sale, debt } = await buy(first, places(4));
    shop.stripe.ledger.closeDispute(shop.stripe.ledger.openDispute(intent, 10000), 'lost');
    await expect.poll(sale).toMatchObject({ disputes: [{ status: 'lost', amount: 100 }] });
    await cancelShow();
    // Stripe refunds no charge that was charged back, so the shop has the money until the operator pays it.
    await expect.poll(debt).toMatchObject({ owed: 300, payeeDebt: 0 });
    expect(await afterPayouts()).toEqual([-30000, 0, 0, 30000]);
  });

  test('a refund that is pending for lack of funds is owed until it is sent', async () => {
    const { balance } = shop.stripe.ledger;
    const { first, seller, buy, balances } = await Parties.gather(shop);
    const { refund, sale } = await buy(first);
    const funds = balance.available;
    balance.payOut();
    await refund(seller.caller);
    await expect.poll(sale).toMatchObject({ refunded: 0, owed: 100, refunds: [{ status: 'pending' }] });
    expect(balances()).toEqual([-10000, 0, 0, 10000]);
    await expectBooksAgree(shop);
    balance.topUp(funds);
    await expect.poll(sale).toMatchObject({ refunded: 100, owed: 0 });
    expect(balances()).toEqual([0, 0, 0, 0]);
  });

  test('partial refunds return the fee in proportion, without a rounding difference', async () => {
    const { first, seller, buy, release, afterPayouts } = await Parties.gather(shop, 19.99);
    const { refund } = await buy(first);
    for (const amount of [3.33, 3.33, 0.13]) expect((await refund(seller.caller, { amount })).body.status).toBe('succeeded');
    await release();
    // The fee was 99, and the floor of 99 * 679 / 1999 goes back.
    await expect.poll(afterPayouts).toEqual([-1320, 0, 1254, 66]);
  });
});

test('an appeal is listed and mailed with its deadline until it is decided', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ settings: { ...with_payouts, ...mail } });
  const { ledger } = shop.stripe;
  const { first, seller, buy } = await Parties.gather(shop);
  const [bought, payee] = [await buy(first), await addressOf(seller)];
  const listed = () => shop.operator.ok<OpenDispute[]>('GET', '/api/admin/ledger/disputes');
  const dispute = ledger.openDispute(bought.intent);
  ledger.closeDispute(dispute, 'lost');
  await inbox.take(payee, /^Payment charged back/);
  ledger.appealDispute(dispute);
  expect((await inbox.take(payee, /^Chargeback under appeal/)).text).toContain('well before');
  const answerBy = new Date((dispute.evidence_details.due_by ?? 0) * 1000).toISOString();
  await expect.poll(listed).toMatchObject([{ id: dispute.id, status: 'lost', underAppeal: true, answerBy }]);
  expect(await bought.sale()).toMatchObject({ items: [{ status: 'void' }] });
  await expectBooksAgree(shop);
  ledger.closeDispute(dispute, 'lost');
  await inbox.take(payee, /^Appeal lost/);
  await expect.poll(listed).toEqual([]);
  await expectBooksAgree(shop);
});

test('a payment by hand during a dispute is recorded only on request, and no refund follows it', async () => {
  const shop = await openShop({ settings: with_payouts });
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
