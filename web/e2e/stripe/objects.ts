// The stand-in's objects and errors. Field names and types come from the official client.
import { randomBytes } from 'node:crypto';
import type Stripe from 'stripe';

export const newId = (prefix: string): string => `${prefix}_${randomBytes(12).toString('hex')}`;
export const nowSeconds = (): number => Math.floor(Date.now() / 1000);

type Common = 'id' | 'object' | 'created' | 'amount' | 'currency';
export type Metadata = Record<string, string>;

export interface CardError {
  type: 'card_error' | 'invalid_request_error';
  code: string;
  message: string;
  decline_code?: string;
}

export interface Intent
  extends Pick<Stripe.PaymentIntent, Common | 'livemode' | 'status' | 'amount_received' | 'application_fee_amount' | 'description' | 'metadata' | 'next_action'> {
  client_secret: string;
  payment_method: string | null;
  latest_charge: string | null;
  last_payment_error: CardError | null;
  transfer_data: { destination: string } | null;
}

export interface Charge
  extends Pick<Stripe.Charge, Common | 'livemode' | 'status' | 'paid' | 'captured' | 'amount_captured' | 'amount_refunded' | 'refunded' | 'disputed'>,
    Pick<Stripe.Charge, 'application_fee_amount' | 'description' | 'metadata' | 'failure_code' | 'failure_message'> {
  payment_intent: string | null;
  transfer_data: { destination: string } | null;
  billing_details: Pick<Stripe.Charge.BillingDetails, 'email'>;
  transfer?: string;
  application_fee?: string;
}

export interface Refund extends Pick<Stripe.Refund, Common | 'status' | 'metadata' | 'failure_reason' | 'pending_reason'> {
  charge: string;
  payment_intent: string | null;
  transfer_reversal: string | null;
  failure_balance_transaction?: string;
}

export interface Dispute extends Pick<Stripe.Dispute, Common | 'livemode' | 'status' | 'reason' | 'metadata'> {
  charge: string;
  payment_intent: string | null;
  balance_transactions: BalanceTransaction[];
  evidence_details: Pick<Stripe.Dispute.EvidenceDetails, 'due_by'>;
}

export interface Transfer extends Pick<Stripe.Transfer, Common | 'livemode' | 'amount_reversed' | 'reversed' | 'metadata' | 'transfer_group'> {
  destination: string;
  source_transaction: string | null;
}

export interface ApplicationFee extends Pick<Stripe.ApplicationFee, Common | 'amount_refunded'> {
  originating_transaction: string;
}

export interface BalanceTransaction extends Pick<Stripe.BalanceTransaction, Common | 'exchange_rate' | 'fee' | 'net' | 'type' | 'reporting_category'> {
  source: string | null;
}

export type Reversal = Pick<Stripe.TransferReversal, Common | 'transfer'>;

export interface WebhookEvent {
  id: string;
  object: 'event';
  api_version: string;
  created: number;
  livemode: boolean;
  type: Stripe.Event.Type;
  data: { object: object };
}

/** An error response. `executed` says that execution had begun, so the idempotency key stores it. */
export class ApiFailure extends Error {
  readonly status: number;
  readonly error: { type: string; message: string; code?: string; param?: string; payment_intent?: Intent };
  readonly executed: boolean;

  constructor(status: number, error: ApiFailure['error'], executed = true) {
    super(error.message);
    this.status = status;
    this.error = error;
    this.executed = executed;
  }
}

export function invalidParameter(param: string, code: string, message: string): ApiFailure {
  return new ApiFailure(400, { type: 'invalid_request_error', code, param, message }, false);
}

export function refusal(code: string, message: string): ApiFailure {
  return new ApiFailure(400, { type: 'invalid_request_error', code, message });
}

export function find<T>(objects: Map<string, T>, id: string | null | undefined): T {
  const found = objects.get(id ?? '');
  if (found === undefined) throw new ApiFailure(404, { type: 'invalid_request_error', code: 'resource_missing', message: `No such object: '${id}'` }, false);
  return found;
}
