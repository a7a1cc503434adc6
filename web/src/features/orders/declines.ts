// Why a payment failed, in the reader's language. An order's history has only the gateway's English words.
import { i18n, type MessageDescriptor } from '@lingui/core';
import { msg } from '@lingui/core/macro';

const reasons: Record<string, MessageDescriptor> = {
  payment_declined: msg`The payment was declined.`,
  card_declined: msg`The payment was declined.`,
  insufficient_funds: msg`Not enough money in the account.`,
  expired_card: msg`The card has expired.`,
  incorrect_number: msg`The card’s number is wrong.`,
  incorrect_cvc: msg`The card’s security code is wrong.`,
  processing_error: msg`The bank could not process the payment. The card may work next time.`,
  authentication_required: msg`The payment was not confirmed with the bank.`,
  card_unusable: msg`This card cannot be used here.`,
  amount_too_small: msg`The amount is too small to be charged.`,
  amount_too_large: msg`The amount is too large to be charged.`,
  payment_unavailable: msg`Payments are not possible at the moment.`,
  payment_unclear: msg`The bank did not answer. If you were charged, you will be refunded.`,
  payment_not_charged: msg`You were not charged.`,
  payment_refunded: msg`The payment has already been refunded.`,
};

export function reasonText({ message, code = '' }: { message: string; code?: string }): string {
  const reason = i18n.locale !== 'en' && reasons[code];
  return reason ? i18n._(reason) : message;
}
