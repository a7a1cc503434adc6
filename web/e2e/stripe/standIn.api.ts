// The official Stripe client against the stand-in: it encodes the requests, and classifies the
// replies and errors.
import Stripe from 'stripe';
import { expect, onTestFinished, test, vi } from 'vitest';
import { api_version } from './ledger';
import { find } from './objects';
import { typeErrors } from './parameters';
import { errorReply, type StandInOptions, StripeStandIn } from './standIn';

async function connect(options: StandInOptions = {}, key?: string) {
  const standIn = await StripeStandIn.start(options);
  onTestFinished(() => standIn.stop());
  const client = new Stripe(key ?? standIn.secretKey, { host: '127.0.0.1', port: standIn.port, protocol: 'http', maxNetworkRetries: 0, telemetry: false });
  return { standIn, ledger: standIn.ledger, client, intents: client.paymentIntents };
}

const price = { amount: 2000, currency: 'eur' };
const paid = { ...price, confirm: true, payment_method: 'pm_card_visa' };

test('a declined intent can be confirmed again, and a succeeded one is final', async () => {
  const { standIn, client, intents } = await connect();
  const { id } = await intents.create({ ...price, allowed_payment_method_types: ['card'], metadata: { order: '7' } });
  await expect(intents.confirm(id, { payment_method: 'pm_card_chargeDeclined' })).rejects.toMatchObject({
    type: 'StripeCardError',
    decline_code: 'generic_decline',
    payment_intent: { status: 'requires_payment_method' },
  });
  const method = await client.paymentMethods.create({ type: 'card', card: { token: 'tok_visa' } });
  expect(await intents.confirm(id, { payment_method: method.id, expand: ['latest_charge'] })).toMatchObject({
    status: 'succeeded',
    amount_received: 2000,
    latest_charge: { paid: true, metadata: { order: '7' } },
  });
  await expect(intents.cancel(id)).rejects.toMatchObject({ code: 'payment_intent_unexpected_state', payment_intent: { status: 'succeeded' } });
  expect(standIn.calls[0]?.version).toBe(api_version);
});

test('a challenge can fail, and cannot be passed once its intent is cancelled', async () => {
  const { ledger, intents } = await connect();
  const card = { payment_method: 'pm_card_threeDSecure2Required' };
  const { id, client_secret } = await intents.create({ ...paid, ...card });
  ledger.answerChallenge(client_secret ?? '', false);
  expect((await intents.retrieve(id)).last_payment_error?.code).toBe('payment_intent_authentication_failure');
  expect((await intents.confirm(id, card)).status).toBe('requires_action');
  await intents.cancel(id);
  expect(ledger.answerChallenge(client_secret ?? '', true).status).toBe('canceled');
});

test('a key replays its first answer, including a 500, but not a parameter error', async () => {
  const { standIn, intents } = await connect();
  await expect(intents.create({ ...price, amount: 1 }, { idempotencyKey: 'a' })).rejects.toMatchObject({ code: 'amount_too_small' });
  const first = await intents.create(price, { idempotencyKey: 'a' });
  await intents.cancel(first.id);
  const replay = await intents.create(price, { idempotencyKey: 'a' });
  expect([replay, replay.lastResponse.headers['idempotent-replayed']]).toEqual([first, 'true']);
  await expect(intents.create(paid, { idempotencyKey: 'a' })).rejects.toMatchObject({ type: 'StripeIdempotencyError' });

  standIn.failOnce('POST /v1/payment_intents', async () => {
    await expect(intents.create(price, { idempotencyKey: 'b' })).rejects.toMatchObject({ code: 'idempotency_key_in_use' });
    return errorReply(500, 'api_error');
  });
  for (let i = 0; i < 2; ++i) await expect(intents.create(price, { idempotencyKey: 'b' })).rejects.toMatchObject({ type: 'StripeAPIError', statusCode: 500 });
  standIn.forgetIdempotencyKeys();
  expect((await intents.create(price, { idempotencyKey: 'b' })).amount).toBe(2000);
});

test('a wrong key and calls over a rate limit are refused', async () => {
  await expect((await connect({}, 'sk_live_wrong')).intents.list()).rejects.toMatchObject({ type: 'StripeAuthenticationError' });
  const { client, intents } = await connect({ limits: { endpoint: 1, account: 2 } });
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
  onTestFinished(() => clock.mockRestore());
  await intents.list();
  await expect(intents.list()).rejects.toMatchObject({ type: 'StripeRateLimitError' });
  await client.refunds.list();
  await expect(client.disputes.list()).rejects.toMatchObject({ type: 'StripeRateLimitError' });
  clock.mockReturnValue(1000);
  expect((await intents.list()).data).toEqual([]);
});

test('the client pages through charges newest first, and finds one by metadata', async () => {
  const { client } = await connect();
  const ids = [];
  for (let i = 0; i < 5; ++i) ids.unshift((await client.charges.create({ ...price, source: 'tok_visa', metadata: { payment: i } })).id);
  const listed = await client.charges.list({ limit: 2, created: { gte: 1 } }).autoPagingToArray({ limit: 100 });
  expect(listed.map(({ id }) => id)).toEqual(ids);
  expect((await client.charges.search({ query: 'metadata["payment"]:"4"' })).data).toMatchObject([{ id: ids[0] }]);
});

test('refunds stop at the amount paid and while a dispute is open', async () => {
  const { client, ledger, intents } = await connect();
  const payment_intent = (await intents.create(paid)).id;
  await client.refunds.create({ payment_intent, amount: 500 });
  const dispute = ledger.openDispute(find(ledger.intents, payment_intent));
  expect((await client.disputes.list({ payment_intent })).data).toMatchObject([{ status: 'needs_response' }]);
  await expect(client.refunds.create({ payment_intent })).rejects.toMatchObject({ code: 'charge_disputed' });
  ledger.closeDispute(dispute, 'won');
  expect((await client.refunds.create({ payment_intent })).amount).toBe(1500);
  await expect(client.refunds.create({ payment_intent })).rejects.toMatchObject({ code: 'charge_already_refunded' });
});

test('an onboarded seller is credited, and keeps the money unless the transfer is reversed', async () => {
  const { client, ledger, intents } = await connect();
  const { accounts, accountLinks } = client.v2.core;
  const { id } = await accounts.create({ configuration: { recipient: { capabilities: { stripe_balance: { stripe_transfers: { requested: true } } } } } });
  const sale = { ...paid, transfer_data: { destination: id }, application_fee_amount: 100 };
  await expect(intents.create(sale)).rejects.toMatchObject({ statusCode: 400 });
  const { account } = ledger.onboard((await accountLinks.create({ account: id, use_case: { type: 'account_onboarding' } })).url);
  const { configuration } = await accounts.retrieve(id, { include: ['configuration.recipient'] });
  expect(configuration?.recipient?.capabilities?.stripe_balance?.stripe_transfers?.status).toBe('active');
  const payment_intent = (await intents.create(sale)).id;
  await client.refunds.create({ payment_intent, amount: 1000 });
  expect(account.balance).toBe(1900);
  await client.refunds.create({ payment_intent, reverse_transfer: true, refund_application_fee: true });
  expect(account.balance).toBe(950);
  await client.transfers.createReversal([...ledger.transfers.keys()].join(), { refund_application_fee: true });
  expect(account.balance).toBe(0);
});

test('the balance follows charges, fees, transfers and disputes, and a short one stops transfers and delays refunds', async () => {
  const { client, ledger, intents } = await connect({ funds: 0 });
  const { account } = ledger.onboard(ledger.createAccountLink(ledger.createAccount(), ''));
  const payment_intent = (await intents.create(paid)).id;
  const transfer = (amount: number) => client.transfers.create({ amount, currency: 'eur', destination: account.id, transfer_group: 'g' });
  await expect(transfer(1913)).rejects.toMatchObject({ code: 'balance_insufficient' });
  const { id } = await transfer(1900);
  ledger.payOut(account, 1000);
  await expect(client.transfers.createReversal(id, { amount: 901 })).rejects.toMatchObject({ code: 'balance_insufficient' });
  await client.transfers.createReversal(id, { amount: 900 });
  const refund = await client.refunds.create({ payment_intent, amount: 1000 });
  expect(refund.status).toBe('pending');
  ledger.balance.topUp(88);
  expect((await client.refunds.retrieve(refund.id)).status).toBe('succeeded');

  const dispute = ledger.openDispute(find(ledger.intents, payment_intent), 500);
  expect((await client.balance.retrieve()).available).toEqual([{ amount: -2000, currency: 'eur' }]);
  ledger.closeDispute(dispute, 'lost');
  ledger.appealDispute(dispute);
  ledger.closeDispute(dispute, 'won');
  const { data } = await client.balanceTransactions.list({ expand: ['data.source'] });
  expect(data.map(({ net }) => net).reverse()).toEqual([1912, -1900, 900, 88, -1000, -2000, 500]);
  expect(data[0]).toMatchObject({ reporting_category: 'dispute_reversal', source: { object: 'dispute' } });
  expect([ledger.balance.earned, ledger.balance.fees, account.balance, account.paidOut]).toEqual([-1588, 1588, 0, 1000]);
  expect((await client.transfers.list({ transfer_group: 'other' })).data).toEqual([]);
  expect((await client.accounts.createLoginLink(account.id)).url).toContain(account.id);
});

test('the type check reports unknown, mistyped and missing parameters', async () => {
  const sent = [price, { ...price, payment_method_types: ['card'] }, { ...price, amount: '20.00' }, { amount: 2000 }];
  expect(await typeErrors(sent.map((params) => ({ endpoint: 'POST /v1/payment_intents', params })))).toEqual([
    expect.stringContaining('payment_method_types'),
    expect.stringContaining("not assignable to type 'number'"),
    expect.stringContaining("'currency' is missing"),
  ]);
});
