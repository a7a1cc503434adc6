// A sale's refunds, disputes, debt and lost tickets, and whether it was a test.
import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import type { ReactNode } from 'react';
import { formatDateTime, money } from '@/lib/format';
import type { Refund, Sale } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import css from './SaleStatus.module.css';
import { disputeStates, refundStates } from '@/lib/saleStates';

const owedReasons = () => ({
  underWay: t`The refund is under way, and has not been sent yet.`,
  awaitsCover: t`It is sent as soon as the seller’s money covers it, or when the operator pays it.`,
  awaitsFunds: t`The shop’s balance at Stripe is too low for it. Stripe sends it once the operator has topped the balance up.`,
  atCounter: t`Contact the box office to get it back.`,
  disputed: t`The payment is disputed, so the refund waits for the bank’s decision.`,
  chargedBack: t`The card takes no refund after a chargeback. The debt is recorded, and the operator has to pay it in another way.`,
  unsent: t`It could not be sent yet. The debt is recorded, and the operator can see it. The shop will try again.`,
});

const refundFailures = (): Record<string, string> => ({
  not_covered: t`The seller’s money did not cover it, so nothing was sent.`,
  charge_disputed: t`The payment is disputed, so nothing was sent.`,
  charge_already_refunded: t`The payment had gone back already, so nothing was sent.`,
  expired_or_canceled_card: t`The card has expired or was closed.`,
  lost_or_stolen_card: t`The card was reported as lost or stolen.`,
  declined: t`The bank declined it.`,
});

const refundSources = () => ({
  seller: t`by the seller`,
  operator: t`by the operator`,
  holder: t`given back by its holder`,
  gateway: t`at the payment provider`,
  automatic: t`automatically`,
});

// The shop repeats a refund that failed. Only the latest of its own attempts is of interest, and only while something is owed.
const shownRefunds = ({ refunds, owed }: Sale): Refund[] => refunds.filter(({ source, status }, index) => source !== 'automatic' || status !== 'failed' || (owed > 0 && index === refunds.length - 1));

function whyOwed({ refunds, disputes, boxOffice, payLater }: Sale): keyof ReturnType<typeof owedReasons> {
  if (boxOffice ?? payLater?.receipts.length) return 'atCounter';
  if (refunds.some(({ awaitsFunds }) => awaitsFunds)) return 'awaitsFunds';
  if (refunds.some(({ awaitsCover }) => awaitsCover)) return 'awaitsCover';
  if (refunds.some(({ status }) => status === 'requested' || status === 'pending')) return 'underWay';
  if (disputes.some(({ status }) => status === 'open')) return 'disputed';
  return disputes.some(({ status }) => status === 'lost') ? 'chargedBack' : 'unsent';
}

export function SaleStatus({ sale, isBuyer = false }: { sale: Sale; isBuyer?: boolean }): ReactNode {
  const currency = useCurrency();
  const refunds = shownRefunds(sale);
  // A payment that bought nothing may have no refund record of that.
  const paidOtherwise = refunds.reduce((rest, { inAnotherWay, amount }) => (inAnotherWay ? rest - amount : rest), sale.refundedInAnotherWay ?? 0);
  const voided = sale.items.filter(({ voidReason }) => voidReason !== undefined);
  const undone = sale.items.some(({ toReseller }) => toReseller)
    ? { title: t`The resale was undone`, body: t`Its payment went back, so the ticket returns to the reseller with a new code, unless it was used.` }
    : isBuyer && sale.items.some(({ resaleUndone, status }) => resaleUndone && status === 'valid') &&
      { title: t`Your resale was undone`, body: t`Its buyer’s payment went back, so you are not paid for it. The ticket has come back with a new code.` };
  return (
    <ul className={css.states} aria-live="polite">
      {sale.test && <li>{t`Test payment: no real money moved`}</li>}
      {refunds.map(({ id, status, amount, source, createdAt, reason, inAnotherWay }) => (
        <li key={id + createdAt} data-status={status}>
          <strong>{amount === 0 ? t`Returned, with nothing to refund` : `${refundStates()[status]}: ${money(amount, currency)}`}</strong>
          <p>{`${formatDateTime(new Date(createdAt))}, ${inAnotherWay ? t`paid by the shop in another way, not to the card` : refundSources()[source]}`}</p>
          {reason && <p>{refundFailures()[reason] ?? reason.replaceAll('_', ' ')}</p>}
        </li>
      ))}
      {Math.round(paidOtherwise * 10 ** currency.decimals) > 0 && (
        <li data-status="succeeded">
          <strong>{`${refundStates().succeeded}: ${money(paidOtherwise, currency)}`}</strong>
          <p>{t`The shop paid this in another way, not to the card.`}</p>
        </li>
      )}
      {sale.disputes.map(({ id, status, amount, answerBy, underAppeal }) => (
        <li key={id} data-status={status}>
          <strong>{`${underAppeal ? t`Payment charged back, appeal open` : disputeStates()[status]}: ${money(amount, currency)}`}</strong>
          {answerBy && !isBuyer && (status === 'open' || status === 'inquiry' || underAppeal) && <p>{t`The shop’s evidence is due by ${{ time: formatDateTime(new Date(answerBy)) }}.`}</p>}
        </li>
      ))}
      {voided.map(({ ticketId, title, voidReason }) => (
        <li key={ticketId} data-status="failed">
          <strong>
            <Trans>
              Voided without a refund: <bdi>{title}</bdi>
            </Trans>
          </strong>
          <p>
            <Trans>
              Reason: <bdi>{voidReason}</bdi>
            </Trans>
          </p>
        </li>
      ))}
      {undone && (
        <li>
          <strong>{undone.title}</strong>
          <p>{undone.body}</p>
        </li>
      )}
      {sale.owed > 0 && (
        <li data-status={whyOwed(sale) === 'unsent' ? 'failed' : 'pending'}>
          <strong>{isBuyer ? t`${{ amount: money(sale.owed, currency) }} is still owed to you` : t`${{ amount: money(sale.owed, currency) }} is still owed to the buyer`}</strong>
          <p>{owedReasons()[whyOwed(sale)]}</p>
        </li>
      )}
    </ul>
  );
}
