// The state of one Stripe account and its transitions, without HTTP. Tests call it directly to act
// as the cardholder, the bank or somebody in Stripe's dashboard.
import type Stripe from 'stripe';
import { Balance, type BalanceOptions } from './balance.ts';
import { type Card, cards, challenge_unsupported, checkAmount, failed_challenge } from './cards.ts';
import { ApiFailure, find, invalidParameter, newId, nowSeconds, refusal } from './objects.ts';
import type { ApplicationFee, CardError, Charge, Dispute, Intent, Metadata, Refund, Reversal, Transfer, WebhookEvent } from './objects.ts';

export const api_version: Stripe.LatestApiVersion = '2026-12-16.endive';

const answer_time_s = 7 * 86_400;

export interface Account {
  id: string;
  email: string | undefined;
  active: boolean;
  /** What a reversal can take back. */
  balance: number;
  /** Sent to the seller's bank, less what the seller has paid in. */
  paidOut: number;
}

type Chargeable = Pick<Intent, 'amount' | 'currency' | 'description' | 'metadata' | 'application_fee_amount' | 'transfer_data'>;

export class Ledger {
  readonly intents = new Map<string, Intent>();
  readonly charges = new Map<string, Charge>();
  readonly refunds = new Map<string, Refund>();
  readonly disputes = new Map<string, Dispute>();
  readonly transfers = new Map<string, Transfer>();
  readonly applicationFees = new Map<string, ApplicationFee>();
  readonly accounts = new Map<string, Account>();
  readonly events: WebhookEvent[] = [];
  readonly webhookEndpoints = new Map<string, Pick<Stripe.WebhookEndpoint, 'id' | 'created' | 'url' | 'status' | 'enabled_events'>>();
  readonly domains = new Map<string, Pick<Stripe.PaymentMethodDomain, 'id' | 'created' | 'domain_name'>>();
  readonly balance: Balance;
  /** Accounts that request only transfers are refused, as in some countries. */
  requiresCardPayments = false;
  onEvent: (event: WebhookEvent) => void = () => undefined;
  private readonly cardsById = new Map<string, Card>(); // of payment methods and charges
  private readonly methodsByToken = new Map<string, string>();
  private readonly links = new Map<string, { account: Account; returnUrl: string }>();
  private unfunded: Refund[] = []; // pending, oldest first
  readonly livemode: boolean;

  constructor(livemode: boolean, options: BalanceOptions = {}) {
    this.livemode = livemode;
    this.balance = new Balance(options);
    this.balance.onCredit = () => this.sendFundedRefunds();
  }

  // ---- payments

  createPaymentMethod(token: string, email?: string): Pick<Stripe.PaymentMethod, 'id' | 'object' | 'type' | 'livemode'> {
    const id = newId('pm');
    this.cardsById.set(id, { ...this.card(token, 'tok_', 'card[token]'), email });
    return { id, object: 'payment_method', type: 'card', livemode: this.livemode };
  }

  createConfirmationToken(token: string): { id: string } {
    const id = newId('ctoken');
    this.methodsByToken.set(id, this.createPaymentMethod(token).id);
    return { id };
  }

  /** Returns its payment method. A token works once. */
  useConfirmationToken(id: string): string {
    const method = this.methodsByToken.get(id);
    if (!method) throw invalidParameter('confirmation_token', 'resource_missing', 'No such confirmation token.');
    this.methodsByToken.delete(id);
    return method;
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
    this.sendFundedRefunds();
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
    const charge = this.charge({ amount, currency, description: description ?? null, metadata: (metadata || {}) as Metadata, application_fee_amount: null, transfer_data: null }, card, null);
    if (card.decline) throw new ApiFailure(402, card.decline);
    return charge;
  }

  // ---- refunds and disputes

  createRefund(params: Stripe.RefundCreateParams): Refund {
    const charge = find(this.charges, params.charge ?? find(this.intents, params.payment_intent).latest_charge);
    const left = charge.amount - charge.amount_refunded;
    const amount = params.amount ?? left;
    const blocks = (dispute: Dispute): boolean => dispute.charge === charge.id && this.withdrawn(dispute) > 0;
    if (!charge.paid) throw refusal('charge_not_refundable', 'The charge did not succeed.');
    if (left === 0) throw refusal('charge_already_refunded', `Charge ${charge.id} has already been refunded.`);
    if ([...this.disputes.values()].some(blocks)) throw refusal('charge_disputed', `Charge ${charge.id} is disputed.`);
    if (!(amount > 0 && amount <= left)) throw refusal('amount_too_large', 'The refund exceeds the unrefunded amount.');
    if (params.reverse_transfer && !charge.transfer) throw refusal('parameter_unknown', 'The charge has no transfer to reverse.');
    if (params.refund_application_fee && !(params.reverse_transfer && charge.application_fee_amount)) {
      throw refusal('parameter_unknown', 'Refunding the application fee needs a fee and reverse_transfer.');
    }
    const reversal = params.reverse_transfer ? this.reverseFor(charge, amount, params) : null;
    const isFunded = this.balance.settled(amount, charge.currency).amount <= this.balance.available;
    const refund: Refund = {
      ...this.common('re', { amount, currency: charge.currency }),
      object: 'refund',
      status: !isFunded || find(this.cardsById, charge.id).pendingRefund ? 'pending' : 'succeeded',
      pending_reason: isFunded ? undefined : 'insufficient_funds',
      charge: charge.id,
      payment_intent: charge.payment_intent,
      metadata: (params.metadata || {}) as Metadata,
      transfer_reversal: reversal?.id ?? null,
    };
    this.refunds.set(refund.id, refund);
    if (isFunded) this.balance.post('refund', -amount, refund);
    else this.unfunded.push(refund);
    this.emit('refund.created', refund);
    this.update(charge, { amount_refunded: charge.amount_refunded + amount, refunded: amount === left }, 'charge.refunded');
    return refund;
  }

  completeRefund(refund: Refund): void {
    this.update(refund, { status: 'succeeded', pending_reason: undefined }, 'refund.updated');
  }

  /** The bank returns a refund. The money goes to the platform: a reversed transfer stays reversed. */
  failRefund(refund: Refund): void {
    const charge = find(this.charges, refund.charge);
    this.update(charge, { amount_refunded: charge.amount_refunded - refund.amount, refunded: false });
    if (this.unfunded.includes(refund)) this.unfunded = this.unfunded.filter((each) => each !== refund);
    else refund.failure_balance_transaction = this.balance.post('refund_failure', refund.amount, refund).id;
    this.update(refund, { status: 'failed', failure_reason: 'expired_or_canceled_card' }, 'refund.failed');
  }

  /** The bank takes the amount, which is all of the charge by default, and Stripe takes its fee. */
  openDispute(intent: Intent, amount?: number): Dispute {
    return this.dispute(intent, 'needs_response', true, amount);
  }

  /** A question of the bank, which moves no money. */
  openInquiry(intent: Intent): Dispute {
    return this.dispute(intent, 'warning_needs_response', false);
  }

  /** A dispute that ends at once: it is either blocked, or resolved by giving the money back. */
  preventDispute(intent: Intent, outcome: 'blocked' | 'refunded'): Dispute {
    return this.dispute(intent, 'prevented', outcome === 'refunded');
  }

  /** Also decides an appeal. A win returns the amount, but not the fee. */
  closeDispute(dispute: Dispute, status: 'won' | 'lost'): void {
    const isWithdrawn = this.withdrawn(dispute) > 0;
    if (isWithdrawn === (status === 'won')) dispute.balance_transactions.push(this.balance.post('adjustment', isWithdrawn ? dispute.amount : -dispute.amount, dispute));
    this.update(dispute, { status }, 'charge.dispute.closed');
    this.sendFundedRefunds();
  }

  /** Reopens a lost dispute. The money stays withdrawn. */
  appealDispute(dispute: Dispute): void {
    const due_by = (dispute.evidence_details.due_by ?? 0) + answer_time_s;
    this.update(dispute, { status: 'appeal_under_review', evidence_details: { due_by } }, 'charge.dispute.updated');
  }

  // ---- Connect

  createAccount(email?: string): Account {
    const account = { id: newId('acct'), email, active: false, balance: 0, paidOut: 0 };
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

  createLoginLink(account: Account): Stripe.LoginLink {
    if (!account.active) throw refusal('account_invalid', 'The account has not completed onboarding.');
    return { object: 'login_link', created: nowSeconds(), url: `https://dashboard.stripe.invalid/express/${account.id}` };
  }

  /** The seller's balance goes to the seller's bank, where no reversal reaches it. */
  payOut(account: Account, amount = account.balance): void {
    account.balance -= amount;
    account.paidOut += amount;
  }

  topUp(account: Account, amount: number): void {
    this.payOut(account, -amount);
  }

  createTransfer({ amount = NaN, currency, destination, metadata, transfer_group }: Stripe.TransferCreateParams): Transfer {
    if (!(amount > 0)) throw invalidParameter('amount', 'parameter_invalid_integer', 'The amount must be positive.');
    if (!this.accounts.get(destination)?.active) throw refusal('insufficient_capabilities_for_transfer', 'The destination cannot receive transfers.');
    if (currency !== this.balance.currency || amount > this.balance.available) throw refusal('balance_insufficient', 'You have insufficient available funds.');
    return this.send({ amount, currency }, { destination, metadata: { ...metadata } as Metadata, transfer_group: transfer_group ?? null, source_transaction: null });
  }

  /** In total, the fee that goes back is the floor of its share of all that is reversed. */
  reverse(transfer: Transfer, params: Stripe.TransferCreateReversalParams): Reversal {
    const left = transfer.amount - transfer.amount_reversed;
    const amount = params.amount ?? left;
    if (!(amount > 0 && amount <= left)) throw refusal('amount_too_large', 'The reversal exceeds the unreversed amount.');
    const fee = params.refund_application_fee ? this.applicationFees.get(find(this.charges, transfer.source_transaction).application_fee ?? '') : undefined;
    const feeOf = (reversed: number): number => Math.floor(((fee?.amount ?? 0) * reversed) / transfer.amount);
    const feeBack = feeOf(transfer.amount_reversed + amount) - feeOf(transfer.amount_reversed);
    const account = find(this.accounts, transfer.destination);
    if (account.balance + feeBack < amount) throw refusal('balance_insufficient', 'The connected account has insufficient funds.');
    account.balance += feeBack - amount;
    this.balance.post('transfer_refund', amount, transfer);
    if (fee && feeBack > 0) this.balance.post('application_fee_refund', -feeBack, this.update(fee, { amount_refunded: fee.amount_refunded + feeBack }));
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

  /** What the cardholder is out of pocket for these orders. A pending refund has not arrived. */
  spentOn(...orderIds: string[]): number {
    const charges = [...this.charges.values()].filter(({ metadata }) => orderIds.includes(metadata.order ?? ''));
    const isOurs = ({ charge }: Refund | Dispute): boolean => charges.some(({ id }) => id === charge);
    const refunded = [...this.refunds.values()].filter((refund) => isOurs(refund) && refund.status === 'succeeded').map(({ amount }) => -amount);
    const disputed = [...this.disputes.values()].filter((dispute) => isOurs(dispute) && this.withdrawn(dispute) > 0).map(({ amount }) => -amount);
    return [...charges.map(({ amount_captured }) => amount_captured), ...refunded, ...disputed].reduce((sum, amount) => sum + amount, 0);
  }

  /** Any object that can be expanded. */
  object(id: string): object {
    return this.charges.get(id) ?? this.transfers.get(id) ?? this.refunds.get(id) ?? this.disputes.get(id) ?? this.applicationFees.get(id) ?? this.balance.transactions.get(id) ?? find(this.intents, id);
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
      billing_details: { email: card.email ?? null },
      transfer_data: source.transfer_data,
    };
    this.charges.set(charge.id, charge);
    if (paid) this.balance.post('charge', charge.amount, charge, this.balance.chargeFee(charge.amount, charge.currency));
    this.cardsById.set(charge.id, card);
    this.emit(paid ? 'charge.succeeded' : 'charge.failed', charge);
    return charge;
  }

  // A destination charge transfers the whole amount and then collects the fee from the seller.
  private transfer(charge: Charge, destination: string): void {
    charge.transfer = this.send(this.balance.settled(charge.amount, charge.currency), { destination, metadata: {}, transfer_group: null, source_transaction: charge.id }).id;
    if (!charge.application_fee_amount) return;
    const common = this.common('fee', this.balance.settled(charge.application_fee_amount, charge.currency));
    this.applicationFees.set(common.id, { ...common, object: 'application_fee', amount_refunded: 0, originating_transaction: charge.id });
    charge.application_fee = common.id;
    find(this.accounts, destination).balance -= common.amount;
    this.balance.post('application_fee', common.amount, common);
  }

  private send(money: { amount: number; currency: string }, fields: Pick<Transfer, 'destination' | 'metadata' | 'transfer_group' | 'source_transaction'>): Transfer {
    const transfer: Transfer = { ...this.common('tr', money), object: 'transfer', livemode: this.livemode, amount_reversed: 0, reversed: false, ...fields };
    this.transfers.set(transfer.id, transfer);
    find(this.accounts, fields.destination).balance += transfer.amount;
    this.balance.post('transfer', -transfer.amount, transfer);
    return transfer;
  }

  private reverseFor(charge: Charge, refunded: number, { refund_application_fee }: Stripe.RefundCreateParams): Reversal {
    const transfer = find(this.transfers, charge.transfer);
    const shareOf = (part: number): number => Math.floor((transfer.amount * part) / charge.amount);
    return this.reverse(transfer, { amount: shareOf(charge.amount_refunded + refunded) - shareOf(charge.amount_refunded), refund_application_fee });
  }

  private sendFundedRefunds(): void {
    for (let next; (next = this.unfunded[0]) && this.balance.settled(next.amount, next.currency).amount <= this.balance.available; this.unfunded.shift()) {
      this.balance.post('refund', -next.amount, next);
      this.completeRefund(next);
    }
  }

  private dispute(intent: Intent, status: Dispute['status'], takesMoney: boolean, amount = intent.amount): Dispute {
    const charge = this.update(find(this.charges, intent.latest_charge), { disputed: true });
    const dispute: Dispute = {
      ...this.common('du', { amount, currency: charge.currency }),
      object: 'dispute',
      livemode: this.livemode,
      status,
      reason: 'fraudulent',
      metadata: {},
      charge: charge.id,
      payment_intent: intent.id,
      balance_transactions: [],
      evidence_details: { due_by: status === 'prevented' ? null : nowSeconds() + answer_time_s },
    };
    if (takesMoney) dispute.balance_transactions.push(this.balance.post('adjustment', -amount, dispute, this.balance.prices.dispute));
    this.disputes.set(dispute.id, dispute);
    this.emit('charge.dispute.created', dispute);
    return dispute;
  }

  private withdrawn(dispute: Dispute): number {
    return dispute.balance_transactions.reduce((sum, { amount }) => sum - amount, 0);
  }
}
