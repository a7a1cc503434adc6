// The operator's lists of payments whose money needs attention.
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Notice } from '@/components/Notice';
import { Section } from '@/components/Page';
import { announce } from '@/lib/announce';
import { formatDateTime, money } from '@/lib/format';
import { Link, operatorsOrderPage } from '@/lib/router';
import type { Debt, HeldProceeds, LedgerPayment, OpenDispute, StrandedTicket } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import { type Decision, isPayable, isUnderWay, type PaymentPages, rowsOf, usePayments } from './api';
import { Decisions } from './Decisions';
import css from './ledger.module.css';
import { StrandedActions } from './StrandedActions';
import { Unavailable } from './Unavailable';

const when = (at: string): string => formatDateTime(new Date(at));
const readable = (code: string): string => code.replaceAll('_', ' ');

interface Description {
  key: string;
  sentences: (string | false | undefined)[];
  warning?: string | false;
  decisions?: Decision[];
  amount?: number; // that a decision is about
  actions?: (report: (result: string) => void) => ReactNode; // other than decisions
}

const waysToPay = ({ chargedBack }: Debt): Decision[] => (chargedBack ? ['record'] : ['pay', 'record']);

export function Debts({ token }: { token: string }): ReactNode {
  const currency = useCurrency();
  const describe = (debt: Debt): Description => ({
    key: debt.paymentId,
    sentences: [
      debt.owed > 0 && `The buyer is owed ${money(debt.owed, currency)}.`,
      debt.awaitsCover && 'The refund waits for the payee’s money.',
      isUnderWay(debt) && 'The refund is under way.',
      debt.owed > 0 && debt.disputeOpen && 'The buyer’s bank is deciding a dispute. Do not pay in another way until it has.',
      debt.owed > 0 && debt.chargedBack && 'The card takes no refund after a chargeback.',
      debt.owed > 0 && debt.failure && `The last refund failed: ${readable(debt.failure)}.`,
      Boolean(debt.unexplainedRefunds) && `A restore has lost refunds of ${money(debt.unexplainedRefunds ?? 0, currency)}. Repeat them on the orders that this one paid for. Nothing is paid twice.`,
      debt.payeeDebt > 0 && `The payee owes ${money(debt.payeeDebt, currency)}.`,
      debt.advanced > 0 && `The shop has advanced ${money(debt.advanced, currency)} of it.`,
    ],
    warning: debt.needsReview && 'Under review: its money had gone wrong before the upgrade, and none moves automatically until you decide.',
    decisions: [...(isPayable(debt) ? waysToPay(debt) : []), ...(debt.needsReview ? (['accept'] as const) : [])],
    amount: debt.owed,
  });
  return <PaymentList title="Debts and orders under review" none="No order has a debt or needs a review." pages={usePayments<Debt>('debts', token)} describe={describe} token={token} />;
}

export function Disputes({ token }: { token: string }): ReactNode {
  const currency = useCurrency();
  const describe = ({ id, status, amount, reason, answerBy, underAppeal }: OpenDispute): Description => ({
    key: id,
    sentences: [`${status === 'inquiry' ? 'Inquiry' : underAppeal ? 'Appeal against a lost dispute' : 'Dispute'} over ${money(amount, currency)}${reason && ` (${readable(reason)})`}.`, 'Submit evidence in Stripe’s dashboard.'],
    warning: answerBy && `Answer by ${when(answerBy)}.`,
  });
  return <PaymentList title="Open disputes" none="No dispute is open." pages={usePayments<OpenDispute>('disputes', token)} describe={describe} token={token} />;
}

export function HeldMoney({ token }: { token: string }): ReactNode {
  const currency = useCurrency();
  const describe = ({ paymentId, held, releaseAt, frozen, nearsLimit, limitAt }: HeldProceeds): Description => ({
    key: paymentId,
    sentences: [
      releaseAt ? `${money(held, currency)} is held until ${when(releaseAt)}.` : `${money(held, currency)} is held.`,
      frozen && 'A dispute holds money back.',
      !nearsLimit && releaseAt !== undefined && releaseAt > limitAt && `It reaches the holding limit on ${when(limitAt)}.`,
    ],
    warning: nearsLimit && `It reaches the holding limit on ${when(limitAt)}.`,
    decisions: releaseAt ? ['release'] : [],
    amount: held,
  });
  return <PaymentList title="Held proceeds" none="No sale is waiting for its release." pages={usePayments<HeldProceeds>('held', token)} describe={describe} token={token} />;
}

export function StrandedTickets({ token }: { token: string }): ReactNode {
  const describe = (ticket: StrandedTicket): Description => ({
    key: `${ticket.orderId} ${ticket.ticketId}`,
    sentences: [`The ticket ${ticket.ticketId} came back to the closed account ${ticket.holderId} on ${when(ticket.since)}.`, 'It is paid for, and its holder cannot reach it.'],
    actions: (report) => <StrandedActions ticket={ticket} token={token} onDone={report} />,
  });
  return <PaymentList title="Stranded tickets" none="No ticket has come back to a closed account." pages={usePayments<StrandedTicket>('stranded', token)} describe={describe} token={token} />;
}

interface ListProps<Row> {
  title: string;
  none: string;
  pages: PaymentPages<Row>;
  describe: (row: Row) => Description;
  token: string;
}

function PaymentList<Row extends LedgerPayment>({ title, none, pages, describe, token }: ListProps<Row>): ReactNode {
  // The result stands above the list, because a decided payment may leave it.
  const [result, setResult] = useState({ text: '', count: 0 });
  const report = (text: string): void => {
    announce(text);
    setResult(({ count }) => ({ text, count: count + 1 }));
  };
  const rows = rowsOf(pages);
  return (
    <Section title={title}>
      <Unavailable error={pages.failureReason} />
      {result.text && (
        <Notice key={result.count} tone="good" outcome>
          {result.text}
        </Notice>
      )}
      {pages.data && rows.length === 0 && !pages.hasNextPage && <p className="soft">{none}</p>}
      {rows.length > 0 && (
        <ul className={css.rows}>
          {rows.map((row) => {
            const { key, decisions = [], amount = 0, actions, ...facts } = describe(row);
            return (
              <li key={key}>
                <Facts payment={row} {...facts} />
                {decisions.length > 0 && <Decisions payment={row} amount={amount} offered={decisions} token={token} onDone={report} />}
                {actions?.(report)}
              </li>
            );
          })}
        </ul>
      )}
      {pages.hasNextPage && (
        <Button busy={pages.isFetchingNextPage} onClick={() => void pages.fetchNextPage()}>
          Show more
        </Button>
      )}
    </Section>
  );
}

function Facts({ payment, sentences, warning }: { payment: LedgerPayment } & Pick<Description, 'sentences' | 'warning'>): ReactNode {
  const { title, orderId, payeeId, paidAt, test } = payment;
  return (
    <div>
      <strong dir="auto">
        <Link to={operatorsOrderPage(orderId)}>{title}</Link>
      </strong>
      <p>{sentences.filter(Boolean).join(' ')}</p>
      {warning && <p className={css.urgent}>{warning}</p>}
      <small>{[test && 'Test payment', `Paid ${when(paidAt)}`, `Order\u00a0${orderId}`, payeeId && `Payee\u00a0${payeeId}`].filter(Boolean).join(' · ')}</small>
    </div>
  );
}
