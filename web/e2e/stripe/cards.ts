// Test cards, named as in `pm_card_NAME` and `tok_NAME`, and the amounts that a card can be charged.
import { type CardError, invalidParameter } from './objects.ts';

export interface Card {
  email?: string; // from the billing details of its payment method
  challenge?: true;
  processing?: true;
  decline?: CardError;
  pendingRefund?: true;
}

const declined: CardError = { type: 'card_error', code: 'card_declined', decline_code: 'generic_decline', message: 'Your card was declined.' };

export const failed_challenge: CardError = {
  type: 'invalid_request_error',
  code: 'payment_intent_authentication_failure',
  message: 'The payment method failed authentication.',
};

export const challenge_unsupported: CardError = { type: 'card_error', code: 'authentication_required', message: 'This card requires authentication.' };

export const cards = new Map<string, Card>([
  ['visa', {}],
  ['mastercard', {}],
  ['chargeDeclined', { decline: declined }],
  ['chargeDeclinedInsufficientFunds', { decline: { ...declined, decline_code: 'insufficient_funds', message: 'Your card has insufficient funds.' } }],
  ['threeDSecure2Required', { challenge: true }],
  ['threeDSecureRequiredChargeDeclined', { challenge: true, decline: declined }],
  ['pendingRefund', { pendingRefund: true }],
  ['processing', { processing: true }], // the stand-in's own: waits for Ledger.settle()
]);

const minimums: Record<string, number> = { gbp: 30 };
const minimum_default = 50;
const steps: Record<string, number> = { isk: 100, ugx: 100, bhd: 10, jod: 10, kwd: 10, omr: 10, tnd: 10 };

export function checkAmount(amount: number, currency: string | undefined): void {
  if (!currency) throw invalidParameter('currency', 'parameter_missing', 'Missing required param: currency.');
  if (!Number.isInteger(amount / (steps[currency] ?? 1))) throw invalidParameter('amount', 'parameter_invalid_integer', `Invalid amount for ${currency}.`);
  if (amount < (minimums[currency] ?? minimum_default)) throw invalidParameter('amount', 'amount_too_small', 'The amount is below the minimum.');
}
