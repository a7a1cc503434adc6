// One order from hold to ticket: time left, payment, and how it ended.
import { plural, t } from '@lingui/core/macro';
import { useQuery } from '@tanstack/react-query';
import { lazy, type ReactNode, Suspense, useEffect, useState } from 'react';
import { outcomeProps } from '@/components/Notice';
import { LoadFailure, Panel, TicketSkeletons } from '@/components/Page';
import { Receipt } from '@/components/Receipt';
import { TicketPaper } from '@/components/TicketPaper';
import { useAnnounced } from '@/lib/announce';
import { noteInBasket } from '@/lib/basket';
import { serverNow } from '@/lib/clock';
import { useDocumentTitle } from '@/lib/documentTitle';
import { isolated } from '@/lib/format';
import type { Order, OrderHistoryEntry, Pass } from '@/lib/schema';
import { occasionText, seasonText } from '@/lib/occasion';
import { patiently } from '@/lib/patiently';
import { orderHistoryQuery, orderQuery } from './api';
import { reasonText } from './declines';
import { OrderSeats } from './OrderSeats';
import type { OutcomeProps } from './Outcome';
import { hasNoTicketLeft, isAllExchanged, isFree, isUnpaid, lastAttempt, lastDecline, lossOf, totalOf, wasLost } from './summary';
import { UnpaidHead } from './UnpaidHead';
import { useSale } from './useSale';
import css from './OrderView.module.css';

const eventNames = () => ({
  // An event without words is not shown.
  placed: t`Reserved for you`,
  payment_started: t`Payment started`,
  payment_declined: t`Not paid`,
  paid: t`Paid`,
  cancelled: t`Cancelled`,
  refund_due: t`Refund on its way`,
  refunded: t`Payment went back`,
  refund_refused: t`Refund delayed`,
  settled_by_operator: t`Checked by hand`,
  intent_changed: '',
  refund_changed: t`Refund updated`,
  dispute_changed: t`Dispute updated`,
  ticket_returned: t`Ticket voided or put back on sale`,
  transfer_reversed: t`Seller’s payout reversed`,
  recheck_scheduled: t`Payment checked with the bank`,
  ticket_resold: t`Ticket resold`,
  show_cancelled: t`Show cancelled`,
  deadline_moved: t`Payment deadline changed`,
  show_changed: t`Show changed`,
  resale_undone: t`Resale undone`,
  ticket_reinstated: t`Ticket valid again`,
  books_changed: '',
  payment_adopted: t`Payment found at the bank`,
  seats_moved: t`Seats changed`,
  message_sent: '',
  contact_set: '',
  contact_erased: '',
  document_issued: '',
  link_issued: '',
  assigned: '',
  terms_accepted: '',
  receipt_unapplied: t`Money received`,
  buyer_reminded: t`Reminded to pay`,
  answers_set: '',
  new_invoice_requested: t`New invoice requested`,
});

const cancellations = () => ({
  by_buyer: t`Cancelled: by you`,
  by_seller: t`Cancelled: by the seller`,
  by_operator: t`Cancelled: by the operator`,
  show_cancelled: t`Cancelled: with the show`,
  expired: t`Cancelled: time ran out`,
  payment_unclear: t`Cancelled: no word from the bank`,
} as Record<string, string>);

const AfterSale = lazy(async () => ({ default: (await patiently(() => import('./AfterSale'))).AfterSale }));
const PaymentPanel = lazy(async () => ({ default: (await patiently(() => import('./PaymentPanel'))).PaymentPanel }));
const Exchanges = lazy(async () => ({ default: (await patiently(() => import('./Exchanges'))).Exchanges }));
const SeasonNights = lazy(async () => ({ default: (await patiently(() => import('./SeasonNights'))).SeasonNights }));
const Outcome = lazy(async () => ({ default: (await patiently(() => import('./Outcome'))).Outcome }));

export function OrderView({ id, codes }: { id: string; codes?: (order: Order, onLoaded: (passes: Pass[]) => void) => ReactNode }) {
  const [passes, setPasses] = useState<Pass[]>([]);
  const query = useQuery(orderQuery(id));
  const order = query.data;
  const history = useQuery(orderHistoryQuery(id, order?.version)).data ?? [];
  useDocumentTitle(order && t`Order: ${{ title: order.ticket.title }}`);
  useEffect(() => order && noteInBasket(order), [order]);

  if (!order) {
    return query.failureReason ? (
      <LoadFailure error={query.failureReason} retry={() => void query.refetch()} />
    ) : (
      <TicketSkeletons count={1} />
    );
  }
  const expired = hasExpired(order, history);
  const isOpen = isUnpaid(order);
  const ownPasses = passes.filter((pass) => pass.orderId === order.id);
  return (
    <>
      {isOpen ? <UnpaidHead order={order} /> : <Paper order={order} expired={expired} history={history} />}
      <div className={css.split}>
        <div className={css.side}>
          <Stage order={order} expired={expired} history={history} passes={ownPasses} />
          <Suspense fallback={null}>{order.status === 'complete' && !hasNoTicketLeft(order) && codes?.(order, setPasses)}</Suspense>
          <Suspense fallback={null}>{order.status === 'complete' && order.showId && <Exchanges order={order} passes={ownPasses} />}</Suspense>
          {!isOpen && <OrderSeats order={order} />}
          <Suspense fallback={null}>{(order.status === 'complete' || (order.paysLater === true && !isOpen) || history.some(({ event }) => event === 'refund_changed' || event === 'refund_due')) && <AfterSale order={order} />}</Suspense>
        </div>
        <div className={css.side}>
          <Suspense fallback={null}>{order.seasonId && <SeasonNights key={order.seasonId} order={order} />}</Suspense>
          {isOpen && !order.seasonId && <OrderSeats order={order} />}
          <OrderTrail order={order} history={history} />
        </div>
      </div>
    </>
  );
}

/** A night of a season is headed by the whole season, unless only this night has ended. */
function Paper({ order, expired, history }: Omit<OutcomeProps, 'passes'>) {
  const isGone = hasNoTicketLeft(order);
  const seasonName = isGone || order.showCancelled ? undefined : order.seasonName;
  const sale = useSale(order, seasonName !== undefined || isGone);
  const season = seasonName === undefined ? undefined : sale?.season;
  const night = [order.ticket.title, occasionText(order.show)].filter(Boolean).join(' · ');
  const stamp = isAllExchanged(sale, order) ? { text: t`Exchanged`, tone: 'quiet' as const } : stampOf(order, expired);
  return (
    <TicketPaper
      hero
      hasSerial={false}
      id={order.ticket.id}
      title={seasonName ?? order.ticket.title}
      occasion={seasonName === undefined ? occasionText(order.show) : <>{season && seasonText(season.orderIds.length)}<br />{t`On this page: ${{ night: isolated(night) }}`}</>}
      price={season?.total ?? totalOf(order)}
      state={order.status === 'cancelled' || isGone ? 'void' : 'open'}
      stamp={expired && history.length === 0 ? null : stamp}
      note={wasLost(history) ? t`Lost order` : order.tickets ? plural({ count: order.tickets.length }, { one: '# ticket', other: '# tickets' }) : t`Admit one`}
    />
  );
}

// Until the history is here, by the clock: a cancelled order says that it is, not why.
function hasExpired(order: Order, history: OrderHistoryEntry[]): boolean {
  const end = history.find((entry) => entry.event === 'cancelled');
  return order.status === 'cancelled' && !wasLost(history) && (end ? end.reason === 'expired' : serverNow() >= Date.parse(order.expiresAt));
}

// What is said aloud when it comes to that under one's eyes: not the words that are read there.
function outcomeOf(order: Order, expired: boolean): string | null {
  switch (order.status) {
    case 'created':
      return null;
    case 'awaiting:payment':
      return isFree(order) ? null : t`Charging the card.`;
    case 'complete':
      if (hasNoTicketLeft(order)) return lossOf(order).body;
      return isFree(order) ? t`The order is confirmed.` : t`Payment received. ${{ title: order.seasonName ?? order.ticket.title }} now belongs to you.`;
    case 'cancelled':
      return expired ? t`The order has expired.` : t`The order has been cancelled.`;
  }
}

function Stage(props: OutcomeProps) {
  const { order, expired, history } = props;
  useAnnounced(outcomeOf(order, expired));
  if (isUnpaid(order)) {
    return (
      <Suspense key="open" fallback={<TicketSkeletons count={1} />}>
        <Panel>
          <PaymentPanel order={order} declined={lastDecline(history)} />
        </Panel>
      </Suspense>
    );
  }
  // The placeholder takes the focus from the payment panel, and hands it on to the outcome.
  return (
    <Suspense fallback={<div {...outcomeProps} />}>
      <Outcome {...props} />
    </Suspense>
  );
}

function described({ event, reason, code }: OrderHistoryEntry): string {
  const name = eventNames()[event];
  if (!name || !reason) return name;
  return (event === 'cancelled' && cancellations()[reason]) || `${name}: ${reasonText({ message: reason, code })}`;
}

function OrderTrail({ order, history }: { order: Order; history: OrderHistoryEntry[] }) {
  if (history.length === 0) return null;
  // The payment panel gives the reason for the latest decline.
  const explained = order.status === 'created' && lastAttempt(history);
  const textOf = (entry: OrderHistoryEntry): string => {
    if (order.paysLater && entry.event === 'deadline_moved') return t`Time to pay changed`;
    if (isFree(order) && entry.event === 'paid') return t`Confirmed`;
    if (isFree(order) && /^(refund|payment_started)/.test(entry.event)) return '';
    return entry === explained ? eventNames()[entry.event] : described(entry);
  };
  const lines = history.map((entry) => ({ ...entry, text: textOf(entry) })).filter(({ text }) => text);
  return <Receipt title={t`What happened`} lines={lines} />;
}

function stampOf(order: Order, expired: boolean) {
  if (hasNoTicketLeft(order)) return { text: t`Void`, tone: 'bad' as const };
  if (order.status === 'complete' && order.test) return { text: t`Test`, tone: 'quiet' as const };
  if (order.status === 'complete') return { text: isFree(order) ? t`Free` : t`Paid`, tone: 'good' as const };
  if (order.status !== 'cancelled') return null;
  return { text: expired ? t`Expired` : t`Void`, tone: 'bad' as const };
}
