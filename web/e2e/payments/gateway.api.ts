// The real binary against the Stripe stand-in, through the HTTP API and the command line.
import { describe, expect, test } from 'vitest';
import { api_version } from '../stripe/ledger';
import type { Intent, Refund } from '../stripe/objects';
import { typeErrors } from '../stripe/parameters';
import { errorReply } from '../stripe/standIn';
import { sendWebhook } from '../stripe/webhooks';
import { Parties, with_payouts } from './parties';
import { approve, challenge_card, expectReconciled, onboardedSeller, openShop, Purchase, with_connect } from './scene';

const create = 'POST /v1/payment_intents';
const confirm = 'POST /v1/payment_intents/:id/confirm';
const retrieve = 'GET /v1/payment_intents/:id';
const no_polling = { 'payments.settle_retry_min': '1h', 'payments.settle_retry_max': '1h' };
const times = <T>(count: number, each: (index: number) => Promise<T>) => Promise.all(Array.from({ length: count }, (_, index) => each(index)));
const failure = () => errorReply(500, 'api_error');

describe('intents', () => {
  test('a payment method and a token both pay through an intent that names the order and the ticket', async () => {
    const shop = await openShop();
    for (const card of ['pm_card_visa', 'tok_visa']) {
      const title = 'Łódź & 春 = 100% [live]';
      const { id, intent, status } = await Purchase.paid(shop, { card, title, price: '19.99' });
      expect([await status(), intent.amount_received]).toEqual(['complete', 1999]);
      expect(intent.description).toContain(title);
      expect(intent.description).toContain(id);
    }
    await expectReconciled(shop);
  });

  test('declined and unknown cards leave no payable intent, and the next card pays', async () => {
    const shop = await openShop();
    const { id, pay, kept } = await Purchase.ordered(shop);
    expect(await pay('pm_card_chargeDeclinedInsufficientFunds')).toMatchObject({ status: 402, code: 'insufficient_funds' });
    for (const card of ['pm_unknown', 'tok_nonsense']) expect((await pay(card)).status).toBe(402);
    expect((await pay()).status).toBe(201);
    await expect.poll(() => shop.stripe.ledger.intentsOf(id).map(({ status }) => status)).toEqual(['canceled', 'canceled', 'canceled', 'succeeded']);
    expect(kept()).toBe(2000);
  });

  test('a node killed during confirmation finds its intent again, even after the keys have expired', async () => {
    const shop = await openShop({ webhooks: 'off' });
    const { pay, status, kept } = await Purchase.ordered(shop);
    shop.stripe.failOnce(confirm, (execute) => shop.node().kill().then(execute));
    await expect(pay()).rejects.toThrow();
    await expect.poll(kept).toBe(2000);
    shop.stripe.forgetIdempotencyKeys();
    await shop.restart();
    await expect.poll(status).toBe('complete');
    expect(shop.stripe.ledger.intents.size).toBe(1);
  });

  test('a success hidden behind a reset, a 409 and an outage is never reported as a decline', async () => {
    const shop = await openShop({ webhooks: 'off', settings: { 'payments.wait': '1s' } });
    const { pay, status, history, kept } = await Purchase.ordered(shop);
    shop.stripe.faults.set(retrieve, failure);
    shop.stripe.failOnce(confirm, (_, { id }) => {
      shop.stripe.ledger.confirm(shop.stripe.ledger.intents.get(id) as Intent, 'pm_card_visa');
      shop.stripe.faults.set(confirm, () => errorReply(409, 'invalid_request_error', 'idempotency_key_in_use'));
      return 'reset';
    });
    expect([(await pay()).status, await status()]).toEqual([503, 'awaiting:payment']);
    await expect.poll(kept).toBe(2000);
    shop.stripe.faults.clear();
    shop.stripe.forgetIdempotencyKeys();
    await expect.poll(status).toBe('complete');
    expect(await history()).not.toContain('payment_declined');
  });

  test('a stored 500 on creating an intent does not keep the buyer from paying', async () => {
    const shop = await openShop();
    const { pay, kept } = await Purchase.ordered(shop);
    shop.stripe.faults.set(create, failure);
    expect((await pay()).code).toBe('payment_unavailable');
    shop.stripe.storeError(create, 'executed');
    expect([(await pay()).status, kept(), shop.stripe.ledger.intents.size]).toEqual([201, 2000, 2]);
    await expectReconciled(shop);
  });

  test('a stored 500 on confirming does not hold the ticket for ever', async () => {
    const shop = await openShop({ webhooks: 'off', settings: { 'payments.wait': '100ms', 'orders.lifetime': '3s', 'payments.let_go_after': '1s' } });
    shop.stripe.faults.set(confirm, failure);
    const { pay, isForSale, kept } = await Purchase.ordered(shop);
    await pay();
    await expect.poll(isForSale).toBe(true);
    await expect.poll(() => [...shop.stripe.ledger.intents.values()].filter(({ status }) => status !== 'canceled')).toEqual([]);
    expect(kept()).toBe(0);
  });

  test('a buyer who paid in time keeps the hold while Stripe answers 429', async () => {
    const shop = await openShop({ settings: { 'payments.wait': '100ms', 'orders.lifetime': '3s' } });
    shop.stripe.faults.set(create, () => errorReply(429, 'invalid_request_error', 'rate_limit'));
    const { pay, status } = await Purchase.ordered(shop);
    expect((await pay()).status).toBe(503);
    await expect.poll((await Purchase.ordered(shop)).status).toBe('cancelled'); // a later, unpaid order
    shop.stripe.faults.clear();
    await expect.poll(status).toBe('complete');
  });

  test('buyers who wait in the queue beyond their deadline are all served, in order', async () => {
    const settings = { 'payments.calls_per_second': 1, 'payments.wait': '100ms', 'orders.lifetime': '3s', 'payments.let_go_after': '1s' };
    const shop = await openShop({ webhooks: 'off', settings });
    const purchases = [];
    for (let i = 0; i < 6; ++i) {
      purchases.push(await Purchase.ordered(shop));
      await purchases[i]?.pay();
    }
    for (const { status } of purchases) await expect.poll(status).toBe('complete');
    expect([...shop.stripe.ledger.charges.values()].map(({ metadata }) => metadata.order)).toEqual(purchases.map(({ id }) => id));
  });

  test('declines are limited per buyer and per address, across cancelled orders', async () => {
    const shop = await openShop({ settings: { 'payments.declines_per_buyer_max': 2, 'payments.declines_per_address_max': 3 } });
    const [first, second] = [await shop.person(), await shop.person()];
    const answers = [];
    for (const buyer of [first, first, first, second, second]) {
      const { pay, cancel } = await Purchase.ordered(shop, { buyer });
      answers.push(await pay('pm_card_chargeDeclined'));
      await cancel();
    }
    expect(answers.map(({ status }) => status)).toEqual([402, 402, 429, 402, 429]);
    expect(Number(answers[2]?.headers.get('Retry-After'))).toBeGreaterThan(0);
    expect(shop.stripe.ledger.intents.size).toBe(3);
  });

  test('parallel attempts and failed challenges count against the decline limit', async () => {
    const shop = await openShop({ settings: { 'payments.declines_per_buyer_max': 2 } });
    const { buyer, answer, status } = await Purchase.challenged(shop);
    answer(false);
    await expect.poll(status).toBe('created');
    const purchases = await times(5, () => Purchase.ordered(shop, { buyer }));
    const answers = await Promise.all(purchases.map(({ pay }) => pay('pm_card_chargeDeclined')));
    expect(answers.map((each) => each.status).sort()).toEqual([402, 429, 429, 429, 429]);
  });
});

describe('challenges', () => {
  test('polling alone settles a failed challenge, a cancelled intent, a passed challenge and a slow bank', async () => {
    const shop = await openShop({ webhooks: 'off' });
    const purchase = await Purchase.challenged(shop);
    for (const end of [() => purchase.answer(false), () => shop.stripe.ledger.cancel(purchase.intent)]) {
      end();
      await expect.poll(purchase.status).toBe('created');
      expect((await purchase.pay(challenge_card)).status).toBe(202);
    }
    purchase.answer(true);
    await expect.poll(purchase.status).toBe('complete');

    const slow = await Purchase.ordered(shop);
    const answer = slow.pay('pm_card_processing');
    await expect.poll(() => slow.intent.status).toBe('processing');
    shop.stripe.ledger.settle(slow.intent);
    expect((await answer).status).toBe(201);
    await expectReconciled(shop);
  });

  test('only the buyer sees the client secret, and cannot pass the challenge by saying so', async () => {
    const shop = await openShop();
    const { id, intent, buyer, seller, sync } = await Purchase.challenged(shop);
    expect((await sync({ challenge: 'pass' })).body).toMatchObject({ orderStatus: 'awaiting:payment', payment: { clientSecret: intent.client_secret } });
    const path = `/api/orders/${id}/payment`;
    const others = [await seller.ok('GET', path), await shop.operator.ok('GET', path), await buyer.ok('GET', `/api/orders/${id}/history`), shop.node().log];
    expect(JSON.stringify(others)).not.toContain(intent.client_secret);
    expect((await (await shop.person()).call('GET', path)).status).toBe(401);
  });

  test('a challenge outlasts the deadline of its order', async () => {
    const shop = await openShop({ settings: { 'orders.lifetime': '3s' } });
    const { answer, status } = await Purchase.challenged(shop);
    await expect.poll((await Purchase.ordered(shop)).status).toBe('cancelled');
    answer(true);
    await expect.poll(status).toBe('complete');
  });

  test('an abandoned challenge frees the ticket and cancels the intent, across a restart', async () => {
    const shop = await openShop({ webhooks: 'off', settings: { 'orders.lifetime': '3s', 'payments.challenge_time': '3s' } });
    const { id, intent, isForSale } = await Purchase.challenged(shop);
    await shop.restart();
    await expect.poll(isForSale).toBe(true);
    await expect.poll(() => intent.status).toBe('canceled');
    expect(await shop.operator.ok('GET', `/api/orders/${id}/payment`)).toMatchObject({ orderStatus: 'cancelled', payment: { code: 'authentication_required' } });
  });

  test('the intent of a cancelled order pays for no later order, and its money goes back', async () => {
    const shop = await openShop({ settings: with_connect });
    const { seller, account } = await onboardedSeller(shop);
    const old = await Purchase.challenged(shop, { seller, price: '10' });
    shop.stripe.faults.set('POST /v1/payment_intents/:id/cancel', () => 'reset');
    await old.cancel();
    await expect.poll(old.isForSale).toBe(true);
    await seller.ok('PUT', `/api/tickets/${old.ticketId}`, { title: 'Concert', price: 20 });
    const next = await Purchase.challenged(shop, { seller, buyer: old.buyer, ticketId: old.ticketId });
    expect(old.answer(true).status).toBe('succeeded');
    await sendWebhook(shop.webhookUrl(), shop.stripe.ledger.event('payment_intent.succeeded', { ...old.intent, amount: 2000, metadata: next.intent.metadata }));
    await expect.poll(old.kept).toBe(0);
    expect([await old.status(), await next.status(), next.intent.amount, account.balance]).toEqual(['cancelled', 'awaiting:payment', 2000, 0]);
  });
});

describe('webhooks', () => {
  test('bad signatures and bodies change nothing, and a 200 means that the effect is durable', async () => {
    const shop = await openShop({ webhooks: 'manual', settings: no_polling });
    const { answer, status } = await Purchase.challenged(shop);
    const event = shop.stripe.ledger.event('payment_intent.succeeded', answer(true));
    for (const signing of [{ secret: 'whsec_other' }, { timestamp: event.created - 3600 }]) {
      expect((await sendWebhook(shop.webhookUrl(), event, signing)).text).toContain('invalid_signature');
    }
    expect((await shop.operator.call('POST', '/api/payments/webhook', event)).status).toBe(400);
    for (const body of ['{', '[]', '{"type":"payment_intent.succeeded"}']) expect((await sendWebhook(shop.webhookUrl(), body)).status).toBe(400);
    shop.stripe.faults.set(retrieve, failure);
    expect([(await sendWebhook(shop.webhookUrl(), event)).status, await status()]).toEqual([503, 'awaiting:payment']);

    shop.stripe.faults.clear();
    expect((await sendWebhook(shop.webhookUrl(), event)).status).toBe(200);
    shop.stripe.faults.set(retrieve, failure);
    await shop.restart();
    expect(await status()).toBe('complete');
  });

  test('objects that are not ours are never touched, even with our metadata', async () => {
    const shop = await openShop();
    const { ledger, webhooks, calls } = shop.stripe;
    const ours = await Purchase.challenged(shop);
    calls.length = 0;
    for (const metadata of [{} as Intent['metadata'], { order: '0'.repeat(24), payment: '1'.repeat(24) }, ours.intent.metadata]) {
      const foreign = ledger.createIntent({ amount: 2000, currency: 'usd', metadata, confirm: true, payment_method: 'pm_card_visa' });
      ledger.createRefund({ payment_intent: foreign.id, amount: 100 });
      ledger.closeDispute(ledger.openDispute(foreign), 'lost');
    }
    await expect.poll(() => webhooks.pending).toBe(0);
    expect(await ours.sale()).toMatchObject({ orderStatus: 'awaiting:payment', refunds: [], disputes: [] });
    expect(calls.filter(({ endpoint }) => endpoint.startsWith('POST'))).toEqual([]);
  });

  test('a wrong amount, currency, owner or status, or a malformed reply, completes nothing and is counted', async () => {
    const shop = await openShop({ webhooks: 'manual', settings: no_polling });
    const { id, answer, order } = await Purchase.challenged(shop);
    const { version } = await order();
    const intent = answer(true);
    const changes = [
      { amount: 1, amount_received: 1 },
      { amount: 2001, amount_received: 2001 },
      { amount_received: 1999 },
      { currency: 'eur' },
      { metadata: {} },
      { metadata: { order: '0'.repeat(24), payment: '1'.repeat(24) } },
      { status: 'levitating' },
    ];
    for (const body of [...changes.map((change) => JSON.stringify({ ...intent, ...change })), '<html>', '{}']) {
      const before = await shop.metric('usher_gateway_anomalies_total');
      shop.stripe.faults.set(retrieve, () => ({ status: 200, body }));
      await sendWebhook(shop.webhookUrl(), shop.stripe.ledger.event('payment_intent.succeeded', intent));
      expect(await order(), body).toMatchObject({ status: 'awaiting:payment', version });
      expect(await shop.metric('usher_gateway_anomalies_total'), body).toBeGreaterThan(before);
    }
    shop.stripe.faults.clear();
    intent.amount_received = 1999;
    expect((await shop.reconcile()).output).toContain(id);
    expect(shop.stripe.ledger.refunds.size).toBe(0);
  });
});

describe('refunds and disputes', () => {
  test('only the seller or the operator refunds, once, and the ticket is voided', async () => {
    const shop = await openShop();
    const { buyer, seller, ticketId, refund, refunds, order, isForSale, kept } = await Purchase.paid(shop);
    for (const by of [buyer, await shop.person()]) expect((await refund({}, by)).status).toBe(401);
    for (const body of [{ ticketIds: [] }, { ticketIds: ticketId }, { ticketIds: ['0'.repeat(24)] }, { relist: 'yes' }]) expect((await refund(body)).status).toBe(400);
    expect((await (await Purchase.ordered(shop)).refund()).code).toBe('not_refundable');
    const repeat = () => refund({ ticketIds: [ticketId] }, seller, { 'Idempotency-Key': 'one-refund' });
    const { body } = await repeat();
    await expect.poll(refunds).toEqual(['succeeded']);
    expect(await repeat()).toMatchObject({ status: 201, body: { id: body.id, amount: 20 } });
    expect((await refund({}, shop.operator)).code).toBe('already_refunded');
    expect([(await order()).ticketStatus, await isForSale(), kept()]).toEqual(['void', false, 0]);
    await expectReconciled(shop);
  });

  test('a relisted ticket is sold again, and replayed events do not free it twice', async () => {
    const shop = await openShop();
    const first = await Purchase.paid(shop);
    await first.refund({ relist: true }, shop.operator);
    await expect.poll(first.isForSale).toBe(true);
    await Purchase.paid(shop, { seller: first.seller, ticketId: first.ticketId });
    for (const event of shop.stripe.ledger.events.toReversed()) expect((await sendWebhook(shop.webhookUrl(), event)).status).toBe(200);
    expect([await first.isForSale(), await first.refunds(), shop.stripe.ledger.kept()]).toEqual([false, ['succeeded'], 2000]);
    expect(await first.seller.ok('GET', '/api/seller/totals')).toMatchObject({ test: { count: 2, sales: 40, refunds: 20, net: 20 } });
  });

  test.each(['sent', 'off'] as const)('a refund that is made but answered with 500 is booked once (webhooks %s)', async (webhooks) => {
    const shop = await openShop({ webhooks });
    const { refund, sale } = await Purchase.paid(shop);
    shop.stripe.failOnce('POST /v1/refunds', (execute) => execute() && failure());
    await refund();
    await expect.poll(sale).toMatchObject({ refunded: 20, refunds: [{ status: 'succeeded', source: 'seller' }] });
    expect(shop.stripe.ledger.refunds.size).toBe(1);
  });

  test('a refund is pending, succeeds, is returned by the bank, and is sent again', async () => {
    const shop = await openShop({ settings: with_connect });
    const { ledger } = shop.stripe;
    const { seller, account } = await onboardedSeller(shop);
    const { id, intent, refund, refunds, sale, kept } = await Purchase.paid(shop, { seller, card: 'pm_card_pendingRefund' });
    await refund();
    await expect.poll(refunds).toEqual(['pending']);
    const made = ledger.refundsOf(intent)[0] as Refund;
    ledger.completeRefund(made);
    await expect.poll(refunds).toEqual(['succeeded']);
    ledger.failRefund(made);
    await expect.poll(sale).toMatchObject({ refunded: 0, owed: 20, refunds: [{ status: 'failed' }] });
    expect(JSON.stringify(await shop.operator.ok('GET', '/api/admin/payments/unsettled'))).toContain(id);
    await refund();
    await expect.poll(refunds).toEqual(['failed', 'pending']);
    expect([kept(), account.balance]).toEqual([0, 0]);
  });

  test('dashboard refunds are shown and taken from the seller, and only a full one voids the ticket', async () => {
    const shop = await openShop({ settings: with_connect });
    const { seller, account } = await onboardedSeller(shop);
    const { intent, sale, payOut } = await Purchase.paid(shop, { seller });
    shop.stripe.ledger.createRefund({ payment_intent: intent.id, amount: 500 });
    await expect.poll(sale).toMatchObject({ refunded: 5, net: 14.25, refunds: [{ source: 'gateway' }], items: [{ status: 'valid' }] });
    await payOut();
    expect(account.balance).toBe(1425);
    shop.stripe.ledger.createRefund({ payment_intent: intent.id });
    await expect.poll(sale).toMatchObject({ refunded: 20, net: 0, items: [{ status: 'void' }] });
    await payOut();
    await expect.poll(() => shop.operator.ok('GET', '/api/admin/ledger/debts')).toEqual([]);
    await expectReconciled(shop);
    expect(account.balance).toBe(0);
  });

  test.each([['won', 'valid', 19], ['lost', 'void', 0]] as const)('a dispute blocks refunds; once %s, the ticket is %s and the seller has %d', async (status, ticket, net) => {
    const shop = await openShop({ settings: with_connect });
    const { seller, account } = await onboardedSeller(shop);
    const { intent, sale, refund, payOut } = await Purchase.paid(shop, { seller });
    const dispute = shop.stripe.ledger.openDispute(intent);
    await expect.poll(sale).toMatchObject({ disputes: [{ status: 'open', amount: 20 }] });
    expect((await refund()).code).toBe('payment_disputed');
    shop.stripe.ledger.closeDispute(dispute, status);
    await expect.poll(sale).toMatchObject({ net, disputes: [{ status }], items: [{ status: ticket }] });
    await expect.poll(() => payOut().then(() => account.balance)).toBe(net * 100);
    await expect.poll(() => shop.operator.ok('GET', '/api/admin/ledger/debts')).toEqual([]);
    await expectReconciled(shop);
  });
});

describe('payouts and amounts', () => {
  test('a seller lists only after onboarding, which makes one account however often it is started', async () => {
    const shop = await openShop({ settings: { 'payments.connect': true } });
    const seller = await shop.person();
    const start = (returnUrl = `${shop.node().url}/sales`) => seller.call<{ url: string }>('POST', '/api/seller/onboarding', { returnUrl });
    expect((await start('https://elsewhere.invalid/')).status).toBe(400);
    await start();
    expect((await seller.call('POST', '/api/tickets', { title: 'Early', price: 20 })).code).toBe('seller_not_ready');
    shop.stripe.forgetIdempotencyKeys();
    const { account } = shop.stripe.ledger.onboard((await start()).body.url);
    const { refund, payOut } = await Purchase.paid(shop, { seller });
    await payOut();
    expect([shop.stripe.ledger.accounts.size, account.balance]).toEqual([1, 2000]);
    await refund();
    await expect.poll(() => account.balance).toBe(0);
  });

  test.each([
    { currency: 'jpy', price: '1000', sent: 1000, refused: ['49', '100.5'] },
    { currency: 'krw', price: '55000', sent: 55000, refused: ['10'] },
    { currency: 'clp', price: '15000', sent: 15000, refused: ['10'] },
    { currency: 'kwd', price: '1.230', sent: 1230, refused: ['1.234', '0.010'] },
    { currency: 'isk', price: '1999', sent: 199900, refused: ['1'] },
    { currency: 'ugx', price: '50000', sent: 5000000, refused: ['10'] },
    { currency: 'eur', price: '0.57', sent: 57, refused: ['0.30', '1.001'] },
  ])('$price $currency is one value in the payment, the payout, the refund and reconciliation', async ({ currency, price, sent, refused }) => {
    const shop = await openShop({ settings: { ...with_connect, 'payments.currency': currency } });
    const { seller, account } = await onboardedSeller(shop);
    for (const bad of refused) expect((await seller.call('POST', '/api/tickets', { title: 'Bad', price: bad })).status, bad).toBe(400);
    const { intent, refund, sale, kept, payOut } = await Purchase.paid(shop, { seller, price });
    await payOut();
    expect(intent).toMatchObject({ amount: sent, currency });
    expect(account.balance).toBeCloseTo((Number((await sale()).net) * sent) / Number(price));
    await refund();
    await expect.poll(sale).toMatchObject({ total: Number(price), refunded: Number(price), net: 0 });
    expect([kept(), account.balance]).toEqual([0, 0]);
    await expectReconciled(shop);
  });

  test('sandbox payments stay out of the real totals after a restart with a live key', async () => {
    const shop = await openShop({ stripe: { testMode: false }, settings: { 'payments.gateway': 'sandbox' } });
    const { seller, sale } = await Purchase.paid(shop, { card: 'tok_visa' });
    await shop.restart({ production: true, settings: { 'payments.gateway': 'auto' } });
    await approve(shop, seller);
    await Purchase.paid(shop, { seller, buyer: seller, price: '7' });
    expect((await sale()).test).toBe(true);
    expect(await seller.ok('GET', '/api/seller/totals')).toMatchObject({ live: { count: 1, sales: 7 }, test: { count: 1, sales: 20 } });
    await expectReconciled(shop);
  });

  test('a payment made with a test key is marked', async () => {
    const { sale } = await Purchase.paid(await openShop());
    expect((await sale()).test).toBe(true);
  });

  test('the sandbox has a card for every path', async () => {
    const shop = await openShop({ settings: { 'payments.gateway': 'sandbox' } });
    const { pay, sync, status } = await Purchase.ordered(shop);
    const attempts = [[challenge_card, 'fail', 'created'], ['pm_card_threeDSecureRequiredChargeDeclined', 'pass', 'created'], [challenge_card, 'pass', 'complete']];
    for (const [card, challenge, outcome] of attempts) {
      expect((await pay(card)).status).toBe(202);
      await sync({ challenge });
      await expect.poll(status).toBe(outcome);
    }
    for (const [card, outcome] of [['pm_card_pendingRefund', 'pending'], ['pm_card_refundFail', 'failed']]) {
      const { refund, refunds } = await Purchase.paid(shop, { card });
      await refund();
      await expect.poll(refunds).toEqual([outcome]);
    }
    for (const [card, outcome] of [['pm_card_createDispute', 'open'], ['pm_card_lostDispute', 'lost']]) {
      await expect.poll((await Purchase.paid(shop, { card })).sale).toMatchObject({ disputes: [{ status: outcome }] });
    }
    expect(shop.stripe.calls).toEqual([]);
  });
});

describe('reconciliation', () => {
  test('every difference is listed, beyond the first page, and an outage is not a clean result', async () => {
    const shop = await openShop({ webhooks: 'off' });
    const { ledger } = shop.stripe;
    const [right, missing, short] = [await Purchase.paid(shop), await Purchase.paid(shop), await Purchase.paid(shop)];
    ledger.charges.delete(missing.intent.latest_charge ?? '');
    for (const [id, { source }] of ledger.balance.transactions) if (source === missing.intent.latest_charge) ledger.balance.transactions.delete(id);
    ledger.intents.delete(missing.intent.id);
    Object.assign(short.intent, { amount: 1000, amount_received: 1000 });
    const paid = { amount: 2000, currency: 'usd', confirm: true, payment_method: 'pm_card_visa' };
    const orphan = ledger.createIntent({ ...paid, metadata: { order: '2'.repeat(24), payment: '1'.repeat(24) } });
    for (let i = 0; i < 110; ++i) ledger.createIntent(paid);
    const { exitCode, output } = await shop.reconcile();
    for (const text of [missing.id, short.id, orphan.id, ': 3 differences']) expect(output).toContain(text);
    expect(output).not.toContain(right.id);
    expect([exitCode, await shop.metric('usher_reconcile_differences')]).toEqual([1, 3]);

    shop.stripe.faults.set('GET /v1/payment_intents', () => errorReply(401, 'invalid_request_error'));
    const failed = await shop.reconcile();
    expect(failed.exitCode).not.toBe(0);
    expect(failed.output).not.toContain('differences');
  });

  test('without webhooks, the scheduled run brings in dashboard refunds and disputes', async () => {
    const shop = await openShop({ webhooks: 'off', settings: { 'payments.reconcile_every': '1s' } });
    const [refunded, disputed] = [await Purchase.paid(shop), await Purchase.paid(shop)];
    shop.stripe.ledger.createRefund({ payment_intent: refunded.intent.id });
    shop.stripe.ledger.openDispute(disputed.intent);
    await expect.poll(refunded.refunds).toEqual(['succeeded']);
    await expect.poll(disputed.sale).toMatchObject({ disputes: [{ status: 'open' }] });
  });
});

test('a buyer who leaves a challenge keeps the ticket, and pays once with another card', async () => {
  const shop = await openShop({ webhooks: 'manual' });
  const [left, finished] = [await Purchase.challenged(shop), await Purchase.challenged(shop)];
  finished.answer(true); // of which the shop has not heard yet
  expect([(await left.pay()).status, (await finished.pay()).status]).toEqual([201, 400]);
  const intents = [left, finished].map(({ id }) => shop.stripe.ledger.intentsOf(id).map(({ status }) => status));
  expect(intents).toEqual([['canceled', 'succeeded'], ['succeeded']]);
  for (const purchase of [left, finished]) expect([await purchase.status(), purchase.kept()]).toEqual(['complete', 2000]);
});

test('three nodes: parallel payments, events and refunds have one effect each, and a killed node loses nothing', async () => {
  const shop = await openShop({ nodes: 3, webhooks: 'manual' });
  const { ledger } = shop.stripe;
  const { seller, pay, answer, history, refund, refunds } = await Purchase.ordered(shop);
  await times(6, (node) => pay(challenge_card, node));
  await expect.poll(() => [...ledger.intents.values()]).toMatchObject([{ status: 'requires_action' }]);
  const event = ledger.event('payment_intent.succeeded', answer(true));
  const events = [...Array<typeof event>(20).fill(event), ...ledger.events.toReversed()];
  const answers = await Promise.all(events.map((each, node) => sendWebhook(shop.webhookUrl(node), each)));
  expect(answers.filter(({ status }) => status !== 200)).toEqual([]);
  expect((await history()).filter((name) => name === 'paid')).toHaveLength(1);
  const refundAnswers = await times(6, (node) => refund({}, seller.at(shop.node(node))));
  expect(refundAnswers.filter(({ status }) => status === 201)).toHaveLength(1);
  await expect.poll(refunds).toEqual(['succeeded']);

  const waiting = await times(3, () => Purchase.challenged(shop, { seller }));
  for (const [index, purchase] of waiting.entries()) {
    await shop.node(index).kill();
    purchase.answer(true);
    await shop.resume(shop.node(index));
    await expect.poll(purchase.status).toBe('complete');
  }
  expect(ledger.kept()).toBe(6000);
  await expectReconciled(shop);
});

test('every kind of call has the pinned version and parameters that the official client’s types accept', async () => {
  const shop = await openShop({ settings: with_payouts });
  const { ledger, calls } = shop.stripe;
  const { seller, account } = await onboardedSeller(shop);
  await (await Purchase.paid(shop, { seller, card: 'tok_visa' })).refund();
  ledger.closeDispute(ledger.openDispute((await Purchase.paid(shop, { seller })).intent), 'lost');
  const abandoned = await Purchase.challenged(shop, { seller });
  await abandoned.cancel();
  await expect.poll(() => [abandoned.intent.status, account.balance, ledger.refunds.size]).toEqual(['canceled', 0, 1]);
  await expect.poll(() => shop.operator.ok('GET', '/api/admin/ledger/debts')).toEqual([]);
  await expectReconciled(shop);

  ledger.requiresCardPayments = true;
  const held = await Parties.gather(shop);
  await held.seller.caller.ok('POST', '/api/seller/dashboard');
  const restore = await shop.backUp();
  const { refund } = await held.buy(held.first);
  await held.release();
  await held.runPayouts();
  await refund(held.seller.caller, { amount: 10 });
  await restore();
  await shop.reconcile('--original-stopped');
  await expect.poll(held.afterPayouts).toEqual([0, 0, 0, 0]);
  await shop.node().kill();

  const posts = calls.filter(({ endpoint }) => endpoint.startsWith('POST'));
  expect(new Set(posts.map(({ endpoint }) => endpoint)).size).toBe(10);
  expect(posts.filter(({ key, endpoint }) => !key && !/_links|cancel/.test(endpoint))).toEqual([]);
  expect(calls.filter(({ version }) => version !== api_version)).toEqual([]);
  expect(await typeErrors(calls)).toEqual([]);
});
