// The state of one Stripe account and its transitions, without HTTP. Tests call it directly to act
// as the cardholder, the bank or somebody in Stripe's dashboard.
import { randomBytes } from 'node:crypto';
import type Stripe from 'stripe';
import { type Card, cards, challenge_unsupported, checkAmount, failed_challenge } from './cards';
import { ApiFailure, find, invalidParameter, refusal } from './objects';
import type { CardError, Charge, Dispute, Intent, Metadata, Refund, Reversal, Transfer, WebhookEvent } from './objects';

export const api_version: Stripe.LatestApiVersion = '2026-12-16.endive';

export const newId = (prefix: string): string => `${prefix}_${randomBytes(12).toString('hex')}`;
const nowSeconds = (): number => Math.floor(Date.now() / 1000);

export interface Account {
  id: string;
  active: boolean;
  balance: number;
}

type Chargeable = Pick<Intent, 'amount' | 'currency' | 'description' | 'metadata' | 'application_fee_amount'>;

export class Ledger {
  readonly intents = new Map<string, Intent>();
  readonly charges = new Map<string, Charge>();
  readonly refunds = new Map<string, Refund>();
  readonly disputes = new Map<string, Dispute>();
  readonly transfers = new Map<string, Transfer>();
  readonly accounts = new Map<string, Account>();
  readonly events: WebhookEvent[] = [];
  onEvent: (event: WebhookEvent) => void = () => undefined;
  private readonly cardsById = new Map<string, Card>(); // of payment methods and charges
  private readonly links = new Map<string, { account: Account; returnUrl: string }>();

  constructor(readonly livemode: boolean) {}

  // ---- payments

  createPaymentMethod(token: string): Pick<Stripe.PaymentMethod, 'id' | 'object' | 'type' | 'livemode'> {
    const id = newId('pm');
    this.cardsById.set(id, this.card(token, 'tok_', 'card[token]'));
    return { id, object: 'payment_method', type: 'card', livemode: this.livemode };
  }

  createIntent(params: Stripe.PaymentIntentCreateParams): Intent {
    checkAmount(params.amount, params.currency);
    if ('payment_method_types' in params) throw invalidParameter('payment_method_types', 'parameter_unknown', 'Use allowed_payment_method_types.');
    const destination = params.transfer_data?.destination;
    if (destination && !this.accounts.get(destination)?.active) throw refusal('insufficient_capabilities_for_transfer', 'The destination cannot receive transfers.');
    if (!destination && params.application_fee_amount !== undefined) throw invalidParameter('application_fee_amount', 'parameter_missing', 'A fee needs a destination.');
    const common = this.common('pi', params);
    const intent: Intent = {
      ...common,
      object: 'payment_intent',
      livemode: this.livemode,
      status: params.payment_method ? 'requires_confirmation' : 'requires_payment_method',
      amount_received: 0,
      application_fee_amount: params.application_fee_amount ?? null,
      client_secret: newId(`${common.id}_secret`),
      description: params.description ?? null,
      metadata: { ...params.metadata } as Metadata,
      payment_method: params.payment_method ?? null,
      latest_charge: null,
      last_payment_error: null,
      next_action: null,
      transfer_data: destination ? { destination } : null,
    };
    this.intents.set(intent.id, intent);
    this.emit('payment_intent.created', intent);
    return params.confirm ? this.confirm(intent) : intent;
  }

  confirm(intent: Intent, method: string = intent.payment_method ?? ''): Intent {
    this.requireOpen(intent);
    const card = this.card(method, 'pm_card_', 'payment_method');
    this.update(intent, { payment_method: method, last_payment_error: null });
    if (card.challenge) return this.update(intent, { status: 'requires_action', next_action: { type: 'use_stripe_sdk', use_stripe_sdk: {} } }, 'payment_intent.requires_action');
    if (card.processing) return this.update(intent, { status: 'processing' }, 'payment_intent.processing');
    this.settle(intent);
    if (card.decline) throw new ApiFailure(402, { ...card.decline, payment_intent: intent });
    return intent;
  }

  /** The cardholder's answer to a challenge. It has no effect once the intent has left `requires_action`. */
  answerChallenge(clientSecret: string, passes: boolean): Intent {
    const intent = find(this.intents, clientSecret.split('_secret_')[0]);
    if (intent.status !== 'requires_action' || intent.client_secret !== clientSecret) return intent;
    return passes ? this.settle(intent) : this.decline(intent, failed_challenge);
  }

  /** The bank's decision on a confirmed intent. */
  settle(intent: Intent): Intent {
    const card = this.card(intent.payment_method ?? '', 'pm_card_', 'payment_method');
    const charge = this.charge(intent, card, intent.id);
    intent.latest_charge = charge.id;
    if (card.decline) return this.decline(intent, card.decline);
    if (intent.transfer_data) this.transfer(charge, intent.transfer_data.destination);
    return this.update(intent, { status: 'succeeded', amount_received: intent.amount, next_action: null }, 'payment_intent.succeeded');
  }

  cancel(intent: Intent): Intent {
    this.requireOpen(intent);
    return this.update(intent, { status: 'canceled', next_action: null }, 'payment_intent.canceled');
  }

  /** The deprecated Charges API. */
  createCharge({ amount = NaN, currency = '', source = '', description, metadata }: Stripe.ChargeCreateParams): Charge {
    checkAmount(amount, currency);
    const given = this.card(source, 'tok_', 'source');
    const card = given.challenge ? { decline: challenge_unsupported } : given;
    const charge = this.charge({ amount, currency, description: description ?? null, metadata: (metadata || {}) as Metadata, application_fee_amount: null }, card, null);
    if (card.decline) throw new ApiFailure(402, card.decline);
    return charge;
  }

  // ---- refunds and disputes

  createRefund(params: Stripe.RefundCreateParams): Refund {
    const charge = find(this.charges, params.charge ?? find(this.intents, params.payment_intent).latest_charge);
    const left = charge.amount - charge.amount_refunded;
    const amount = params.amount ?? left;
    const blocks = (dispute: Dispute): boolean => dispute.charge === charge.id && dispute.status !== 'won' && !dispute.status.startsWith('warning_');
    if (!charge.paid) throw refusal('charge_not_refundable', 'The charge did not succeed.');
    if (left === 0) throw refusal('charge_already_refunded', `Charge ${charge.id} has already been refunded.`);
    if ([...this.disputes.values()].some(blocks)) throw refusal('charge_disputed', `Charge ${charge.id} is disputed.`);
    if (!(amount > 0 && amount <= left)) throw refusal('amount_too_large', 'The refund exceeds the unrefunded amount.');
    if (params.reverse_transfer && !charge.transfer) throw refusal('parameter_unknown', 'The charge has no transfer to reverse.');
    if (params.refund_application_fee && !(params.reverse_transfer && charge.application_fee_amount)) {
      throw refusal('parameter_unknown', 'Refunding the application fee needs a fee and reverse_transfer.');
    }
    const reversal = params.reverse_transfer ? this.reverse(find(this.transfers, charge.transfer), { amount, refund_application_fee: params.refund_application_fee }) : null;
    const refund: Refund = {
      ...this.common('re', { amount, currency: charge.currency }),
      object: 'refund',
      status: find(this.cardsById, charge.id).pendingRefund ? 'pending' : 'succeeded',
      charge: charge.id,
      payment_intent: charge.payment_intent,
      metadata: (params.metadata || {}) as Metadata,
      transfer_reversal: reversal?.id ?? null,
    };
    this.refunds.set(refund.id, refund);
    this.emit('refund.created', refund);
    this.update(charge, { amount_refunded: charge.amount_refunded + amount, refunded: amount === left }, 'charge.refunded');
    return refund;
  }

  completeRefund(refund: Refund): void {
    this.update(refund, { status: 'succeeded' }, 'refund.updated');
  }

  /** The bank returns a refund. The money goes to the platform: a reversed transfer stays reversed. */
  failRefund(refund: Refund): void {
    const charge = find(this.charges, refund.charge);
    this.update(charge, { amount_refunded: charge.amount_refunded - refund.amount, refunded: false });
    this.update(refund, { status: 'failed', failure_reason: 'expired_or_canceled_card' }, 'refund.failed');
  }

  openDispute(intent: Intent): Dispute {
    const charge = this.update(find(this.charges, intent.latest_charge), { disputed: true });
    const dispute: Dispute = {
      ...this.common('du', charge),
      object: 'dispute',
      livemode: this.livemode,
      status: 'needs_response',
      reason: 'fraudulent',
      metadata: {},
      charge: charge.id,
      payment_intent: intent.id,
    };
    this.disputes.set(dispute.id, dispute);
    this.emit('charge.dispute.created', dispute);
    return dispute;
  }

  closeDispute(dispute: Dispute, status: 'won' | 'lost'): void {
    this.update(dispute, { status }, 'charge.dispute.closed');
  }

  // ---- Connect

  createAccount(): Account {
    const account = { id: newId('acct'), active: false, balance: 0 };
    this.accounts.set(account.id, account);
    return account;
  }

  createAccountLink(account: Account, returnUrl: string): string {
    const url = `https://connect.stripe.invalid/setup/${newId('link')}`;
    this.links.set(url, { account, returnUrl });
    return url;
  }

  /** The seller completes the form behind a single-use link. */
  onboard(url: string): { account: Account; returnUrl: string } {
    const link = find(this.links, url);
    this.links.delete(url);
    link.account.active = true;
    return link;
  }

  reverse(transfer: Transfer, params: Stripe.TransferCreateReversalParams): Reversal {
    const left = transfer.amount - transfer.amount_reversed;
    const amount = params.amount ?? left;
    if (!(amount > 0 && amount <= left)) throw refusal('amount_too_large', 'The reversal exceeds the unreversed amount.');
    const fee = params.refund_application_fee ? (find(this.charges, transfer.source_transaction).application_fee_amount ?? 0) : 0;
    const feeOf = (reversed: number): number => Math.floor((fee * reversed) / transfer.amount);
    find(this.accounts, transfer.destination).balance += feeOf(transfer.amount_reversed + amount) - feeOf(transfer.amount_reversed) - amount;
    this.update(transfer, { amount_reversed: transfer.amount_reversed + amount, reversed: amount === left }, 'transfer.reversed');
    return { ...this.common('trr', { amount, currency: transfer.currency }), object: 'transfer_reversal', transfer: transfer.id };
  }

  // ---- queries for tests

  intentsOf(orderId: string): Intent[] {
    return [...this.intents.values()].filter(({ metadata }) => metadata.order === orderId);
  }

  refundsOf(intent: Intent): Refund[] {
    return [...this.refunds.values()].filter((refund) => refund.payment_intent === intent.id);
  }

  /** Money captured minus money refunded, for one order or for the whole account. */
  kept(orderId?: string): number {
    const charges = [...this.charges.values()].filter(({ metadata }) => orderId === undefined || metadata.order === orderId);
    return charges.reduce((sum, charge) => sum + charge.amount_captured - charge.amount_refunded, 0);
  }

  /** An event with a copy of `object` as it is now. It is neither recorded nor sent. */
  event(type: WebhookEvent['type'], object: object): WebhookEvent {
    return { id: newId('evt'), object: 'event', api_version, created: nowSeconds(), livemode: this.livemode, type, data: { object: structuredClone(object) } };
  }

  private emit(type: WebhookEvent['type'], object: object): void {
    const event = this.event(type, object);
    this.events.push(event);
    this.onEvent(event);
  }

  private update<T extends object>(object: T, changes: Partial<T>, event?: WebhookEvent['type']): T {
    Object.assign(object, changes);
    if (event) this.emit(event, object);
    return object;
  }

  private common(prefix: string, { amount, currency }: { amount: number; currency: string }): Pick<Intent, 'id' | 'created' | 'amount' | 'currency'> {
    return { id: newId(prefix), created: nowSeconds(), amount, currency };
  }

  private card(id: string, prefix: string, param: string): Card {
    const card = id.startsWith(prefix) ? cards.get(id.slice(prefix.length)) : this.cardsById.get(id);
    if (!card) throw invalidParameter(param, 'resource_missing', `No such payment method or token: '${id}'`);
    return card;
  }

  private requireOpen(intent: Intent): void {
    if (intent.status.startsWith('requires_')) return;
    const message = `This PaymentIntent has the status ${intent.status}.`;
    throw new ApiFailure(400, { type: 'invalid_request_error', code: 'payment_intent_unexpected_state', message, payment_intent: intent });
  }

  private decline(intent: Intent, error: CardError): Intent {
    return this.update(intent, { status: 'requires_payment_method', last_payment_error: error, payment_method: null, next_action: null }, 'payment_intent.payment_failed');
  }

  private charge(source: Chargeable, card: Card, intent: string | null): Charge {
    const paid = !card.decline;
    const charge: Charge = {
      ...this.common('ch', source),
      object: 'charge',
      livemode: this.livemode,
      status: paid ? 'succeeded' : 'failed',
      paid,
      captured: paid,
      amount_captured: paid ? source.amount : 0,
      amount_refunded: 0,
      refunded: false,
      disputed: false,
      application_fee_amount: source.application_fee_amount,
      description: source.description,
      metadata: source.metadata,
      failure_code: card.decline?.code ?? null,
      failure_message: card.decline?.message ?? null,
      payment_intent: intent,
    };
    this.charges.set(charge.id, charge);
    this.cardsById.set(charge.id, card);
    this.emit(paid ? 'charge.succeeded' : 'charge.failed', charge);
    return charge;
  }

  // A destination charge transfers the whole amount and then collects the fee from the seller.
  private transfer(charge: Charge, destination: string): void {
    const common = this.common('tr', charge);
    this.transfers.set(common.id, { ...common, object: 'transfer', livemode: this.livemode, amount_reversed: 0, reversed: false, destination, source_transaction: charge.id });
    charge.transfer = common.id;
    find(this.accounts, destination).balance += charge.amount - (charge.application_fee_amount ?? 0);
  }
}
