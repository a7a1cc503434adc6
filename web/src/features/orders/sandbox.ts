// The pretend cards of the sandbox gateway, by what they do.
import { t } from '@lingui/core/macro';

export const cardWords = () => ({
  tok_visa: { name: t`Visa`, does: t`Pays at once.` },
  tok_mastercard: { name: t`Mastercard`, does: t`Pays at once.` },
  tok_chargeDeclined: { name: t`Refused`, does: t`The bank says no. The ticket stays reserved; try another.` },
  tok_chargeDeclinedInsufficientFunds: { name: t({ message: 'Empty', context: 'test card' }), does: t`Not enough money in the account.` },
  tok_chargeDeclinedExpiredCard: { name: t`Out of date`, does: t`The card has expired.` },
  tok_slow: { name: t`Slow bank`, does: t`Pays after a few seconds. Reload in the meantime, if you like.` },
  tok_unknown: { name: t`No answer`, does: t`The bank goes silent. We keep asking about the same payment until we know.` },
  pm_card_threeDSecure2Required: { name: t`Challenge`, does: t`Pays once you confirm with the bank.` },
  pm_card_threeDSecureRequiredChargeDeclined: { name: t`Challenge, then no`, does: t`The bank declines after you confirm.` },
  pm_card_pendingRefund: { name: t`Slow refund`, does: t`Pays. A refund is pending at first.` },
  pm_card_refundFail: { name: t`Failed refund`, does: t`Pays. A refund fails.` },
  pm_card_createDispute: { name: t`Dispute`, does: t`Pays. The cardholder disputes it.` },
  pm_card_lostDispute: { name: t`Chargeback`, does: t`Pays. The bank takes the money back.` },
});

export const groupNames = () => ({ pays: t`Pays`, declines: t`Declines`, slow: t`Takes its time`, challenges: t`3-D Secure`, later: t`After the sale` });

export type SandboxToken = keyof ReturnType<typeof cardWords>;
export type SandboxGroup = keyof ReturnType<typeof groupNames>;

export const sandbox_cards: { group: SandboxGroup; tokens: SandboxToken[] }[] = [
  { group: 'pays', tokens: ['tok_visa', 'tok_mastercard'] },
  {
    group: 'declines',
    tokens: ['tok_chargeDeclined', 'tok_chargeDeclinedInsufficientFunds', 'tok_chargeDeclinedExpiredCard'],
  },
  { group: 'slow', tokens: ['tok_slow', 'tok_unknown'] },
  { group: 'challenges', tokens: ['pm_card_threeDSecure2Required', 'pm_card_threeDSecureRequiredChargeDeclined'] },
  { group: 'later', tokens: ['pm_card_pendingRefund', 'pm_card_refundFail', 'pm_card_createDispute', 'pm_card_lostDispute'] },
];
