// One order from hold to ticket: time left, payment, and how it ended.
import { useQuery } from '@tanstack/react-query';
import { lazy, type ReactNode, Suspense, useState } from 'react';
import { outcomeProps } from '@/components/Notice';
import { LoadFailure, Panel, TicketSkeletons } from '@/components/Page';
import { Receipt } from '@/components/Receipt';
import { type PaperState, TicketPaper } from '@/components/TicketPaper';
import { useAnnounced } from '@/lib/announce';
import { serverNow } from '@/lib/clock';
import { useDocumentTitle } from '@/lib/documentTitle';
import type { Order, OrderHistoryEntry, Pass } from '@/lib/schema';
import { occasionText } from '@/lib/occasion';
import { orderTexts } from '@/lib/orderTexts';
import { patiently } from '@/lib/patiently';
import { texts } from '@/lib/texts';
import { orderHistoryQuery, orderQuery } from './api';
import { OrderSeats } from './OrderSeats';
import type { OutcomeProps } from './Outcome';
import { PaymentPanel } from './PaymentPanel';
import { hasNoTicketLeft, lossOf, totalOf } from './summary';
import css from './OrderView.module.css';

const AfterSale = lazy(async () => ({ default: (await patiently(() => import('./AfterSale'))).AfterSale }));
const Outcome = lazy(async () => ({ default: (await patiently(() => import('./Outcome'))).Outcome }));

export function OrderView({ id, codes }: { id: string; codes?: (order: Order, onLoaded: (passes: Pass[]) => void) => ReactNode }) {
  const [passes, setPasses] = useState<Pass[]>([]);
  const query = useQuery(orderQuery(id));
  const order = query.data;
  const history = useQuery(orderHistoryQuery(id, order?.version)).data ?? [];
  useDocumentTitle(order && orderTexts.order.titleFor(order.ticket.title));

  if (!order) {
    return query.failureReason ? (
      <LoadFailure error={query.failureReason} retry={() => void query.refetch()} />
    ) : (
      <TicketSkeletons count={1} />
    );
  }
  const expired = hasExpired(order, history);
  const isOpen = order.status === 'created' || order.status === 'awaiting:payment';
  return (
    <>
      <TicketPaper
        hero
        id={order.ticket.id}
        title={order.ticket.title}
        occasion={occasionText(order.show)}
        price={totalOf(order)}
        state={paperOf(order)}
        stamp={stampOf(order, expired)}
        note={order.status === 'created' ? texts.ticket.heldFor : order.tickets ? orderTexts.seats.count(order.tickets.length) : texts.ticket.admit}
      />
      <div className={css.split}>
        <div className={css.side}>
          {isOpen && <OrderSeats order={order} />}
          <Stage order={order} expired={expired} history={history} passes={passes.filter((pass) => pass.orderId === order.id)} />
          <Suspense fallback={null}>{order.status === 'complete' && !hasNoTicketLeft(order) && codes?.(order, setPasses)}</Suspense>
          {!isOpen && <OrderSeats order={order} />}
          <Suspense fallback={null}>{(order.status === 'complete' || history.some(({ event }) => event === 'refund_changed')) && <AfterSale order={order} />}</Suspense>
        </div>
        <OrderTrail history={totalOf(order) === 0 ? history.filter(({ event }) => !event.startsWith('refund')) : history} />
      </div>
    </>
  );
}

// Until the history is here, by the clock: a cancelled order says that it is, not why.
function hasExpired(order: Order, history: OrderHistoryEntry[]): boolean {
  const end = history.find((entry) => entry.event === 'cancelled');
  return order.status === 'cancelled' && (end ? end.reason === 'expired' : serverNow() >= Date.parse(order.expiresAt));
}

// What is said aloud when it comes to that under one's eyes: not the words that are read there.
function outcomeOf(order: Order, expired: boolean): string | null {
  const { spoken } = orderTexts.order;
  switch (order.status) {
    case 'created':
      return null;
    case 'awaiting:payment':
      return spoken.charging;
    case 'complete':
      return hasNoTicketLeft(order) ? lossOf(order).body : spoken.paid(order.ticket.title);
    case 'cancelled':
      return expired ? spoken.expired : spoken.cancelled;
  }
}

function Stage(props: OutcomeProps) {
  const { order, expired, history } = props;
  const last = history.findLast(({ event }) => event === 'payment_started' || event === 'payment_declined');
  useAnnounced(outcomeOf(order, expired));
  if (order.status === 'created' || order.status === 'awaiting:payment') {
    return (
      <Panel>
        <PaymentPanel order={order} declined={last?.event === 'payment_declined' && last.reason ? { reason: last.reason, code: last.code } : null} />
      </Panel>
    );
  }
  // The placeholder takes the focus from the payment panel, and hands it on to the outcome.
  return (
    <Suspense fallback={<div {...outcomeProps} />}>
      <Outcome {...props} />
    </Suspense>
  );
}

function OrderTrail({ history }: { history: OrderHistoryEntry[] }) {
  if (history.length === 0) return null;
  const lines = history.filter(({ event }) => orderTexts.order.events[event]).map((entry) => {
    const reason = entry.reason ? (orderTexts.order.reasons[entry.reason] ?? entry.reason) : null;
    const text = orderTexts.order.events[entry.event];
    return { version: entry.version, event: entry.event, at: entry.at, text: reason ? `${text}: ${reason}` : text };
  });
  return <Receipt title={orderTexts.order.trail} lines={lines} />;
}

function paperOf(order: Order): PaperState {
  return order.status === 'cancelled' || hasNoTicketLeft(order) ? 'void' : order.status === 'complete' ? 'open' : 'due';
}

function stampOf(order: Order, expired: boolean) {
  if (hasNoTicketLeft(order)) return { text: orderTexts.order.cancelledStamp, tone: 'bad' as const };
  if (order.status === 'complete' && order.test) return { text: orderTexts.order.testStamp, tone: 'quiet' as const };
  if (order.status === 'complete') return { text: orderTexts.order.paidStamp, tone: 'good' as const };
  if (order.status !== 'cancelled') return null;
  return { text: expired ? orderTexts.order.expiredStamp : orderTexts.order.cancelledStamp, tone: 'bad' as const };
}
