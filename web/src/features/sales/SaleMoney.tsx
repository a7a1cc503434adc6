// The money of one sale, and the commands that move it.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { Dialog } from '@/components/Dialog';
import { ErrorNotice, Notice } from '@/components/Notice';
import { SaleStatus } from '@/components/SaleStatus';
import type { ApiError } from '@/lib/api';
import { formatDateTime, money } from '@/lib/format';
import type { Sale } from '@/lib/schema';
import { useSeller } from '@/lib/seller';
import { useCurrency } from '@/lib/session';
import { Amounts, PaidAmounts } from './Amounts';
import { PayBack } from './PayBack';
import {
  isDisputed,
  isNotCovered,
  isOwedAtCounter,
  isValid,
  refundOf,
  takesPayback,
  unrefundedTickets,
} from './refundable';
import { Reservation } from './Reservation';
import { SaleActions, TicketRefund } from './SaleActions';
import { SaleFacts } from './SaleFacts';
import { RefusalListener } from './useSaleCommand';
import { BasketRefund, GiftCardRefund } from './ValueRefunds';

export function useMayRefund(sale: Sale, operatorToken: string | undefined): boolean {
  const { may } = useSeller();
  return (
    operatorToken !== undefined ||
    (sale.boxOffice ? may('counter') : !sale.operatorRefunds && may('manage'))
  );
}

interface Props {
  sale: Sale;
  operatorToken?: string;
  /** Opens a dialog that refunds one ticket. */
  refunding?: { ticketId: string; onEnd: () => void };
}

export function SaleMoney({ sale, operatorToken, refunding }: Props): ReactNode {
  const { total, fee = 0, refunded, disputed, owed, net = 0, payout } = sale;
  const { decimals } = useCurrency();
  const covered = payout ? payout.covered - payout.withheld : 0;
  const isPaid = sale.orderStatus === 'complete';
  const isOwed = isOwedAtCounter(sale);
  const Actions = sale.basket ? BasketRefund : sale.giftCard ? GiftCardRefund : SaleActions;
  const mayRecord = useSeller().may('counter') && operatorToken === undefined;
  const mayRefund = useMayRefund(sale, operatorToken);
  // PayBack refunds the rest of the sale, so it is offered only if that is exactly the debt.
  const isAllOwed =
    isOwed && !takesPayback(sale) && refundOf(sale, unrefundedTickets(sale), decimals) === owed;
  // A new refund, a dispute, a lost ticket or a move closes the forms.
  const stage = [
    sale.refunds.length,
    isDisputed(sale),
    isAllOwed,
    ...sale.items.filter(isValid).map(({ ticketId }) => ticketId),
  ].join();
  // Somebody else's change often causes a refusal, and also closes the form that would show it.
  const [refusal, setRefusal] = useState<{ error: ApiError | undefined; stage: string }>();
  const ticket = unrefundedTickets(sale).find(({ ticketId }) => ticketId === refunding?.ticketId);
  return (
    <>
      {isPaid && (sale.basket ?? sale.giftCard) ? (
        <PaidAmounts sale={sale} />
      ) : isPaid ? (
        <Amounts
          amounts={{
            sales: total,
            fees: fee,
            refunds: refunded,
            disputes: disputed,
            owed,
            covered,
            net,
          }}
        />
      ) : (
        <p>
          {sale.payment?.status.startsWith('refund')
            ? t`This order was not completed, so its payment goes back to the buyer.`
            : t`This order has not been paid.`}
        </p>
      )}
      <SaleFacts sale={sale} hasLinks={operatorToken === undefined} />
      <Proceeds sale={sale} />
      {/* The shop sends no money for the box office, so PayBack explains that debt. */}
      <SaleStatus sale={isOwed ? { ...sale, owed: 0 } : sale} />
      <RefusalListener value={(error) => setRefusal({ error, stage })}>
        {sale.payLater && <Reservation sale={sale} terms={sale.payLater} mayRecord={mayRecord} />}
        {isOwed && sale.orderStatus !== 'created' && (
          <PayBack
            key={`owed ${stage}`}
            sale={sale}
            mayRecord={mayRecord && (isAllOwed || takesPayback(sale))}
          />
        )}
        {isNotCovered(sale.refunds.at(-1)) && (
          <Notice
            tone="wait"
            outcome
            title={
              operatorToken
                ? t`The refund was not made: the seller’s money does not cover it`
                : t`The refund was not made: your money does not cover it`
            }
          >
            {operatorToken
              ? t`A refund that you start is paid from the shop’s own money if necessary.`
              : t`This sale was already paid out, and the money could not be taken back. The tickets stay valid. Try again when your Stripe balance or your due amount covers it, or ask the operator to refund it.`}
          </Notice>
        )}
        {isPaid && mayRefund && !isAllOwed && !(takesPayback(sale) && isOwed) && (
          <Actions key={stage} sale={sale} operatorToken={operatorToken} />
        )}
        {refunding && ticket && (
          <Dialog
            title={sale.items.includes(ticket) ? t`Refund this ticket` : t`Refund this extra`}
            closeLabel={t`Do not refund`}
            onClose={refunding.onEnd}
          >
            <p dir="auto">{ticket.title}</p>
            <TicketRefund
              sale={sale}
              operatorToken={operatorToken}
              only={ticket}
              onDone={refunding.onEnd}
            />
          </Dialog>
        )}
      </RefusalListener>
      <ErrorNotice outcome error={refusal?.stage !== stage && refusal?.error} />
    </>
  );
}

/** Where the payee's share is, and what holds it back. */
function Proceeds({ sale: { payout, needsReview } }: { sale: Sale }): ReactNode {
  const currency = useCurrency();
  const about = (amount: number | undefined, sentence: (amount: string) => string): string =>
    amount ? sentence(money(amount, currency)) : '';
  const sentences = [
    about(payout?.held, (held) =>
      payout?.releaseAt
        ? t`${{ amount: held }} is held until ${{ time: formatDateTime(new Date(payout.releaseAt)) }}.`
        : t`${{ amount: held }} is held.`,
    ),
    payout?.frozen &&
      (payout.held > 0
        ? t`A dispute holds money back until the bank has decided.`
        : t`If the dispute is lost, its amount has to be given back.`),
    about(payout?.released, (amount) => t`${amount} has been released.`),
    about(
      payout?.covered,
      (amount) => t`${amount} of the chargeback is covered by the ticket’s resale.`,
    ),
    about(
      payout?.withheld,
      (amount) => t`${amount} was kept to cover a chargeback of the sale before this one.`,
    ),
    about(payout?.debt, (amount) => t`${amount} has to be given back to the shop.`),
    needsReview &&
      t`No money moves automatically for this order until the operator has reviewed it. Ask the operator before you refund it.`,
  ].filter(Boolean);
  return sentences.length > 0 && <p>{sentences.join(' ')}</p>;
}
