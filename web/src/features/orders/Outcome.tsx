// How an order ended. It is loaded on demand, because the checkout does not need it.
import type { ReactNode } from 'react';
import { ButtonLink } from '@/components/Button';
import { Notice } from '@/components/Notice';
import { orderTexts } from '@/lib/orderTexts';
import type { Order, OrderHistoryEntry, Pass } from '@/lib/schema';
import { texts } from '@/lib/texts';
import { words } from './outcomeTexts';
import { hasNoTicketLeft, isShowTakenDown, lossOf } from './summary';

export interface OutcomeProps {
  order: Order;
  expired: boolean;
  history: OrderHistoryEntry[];
  passes: Pass[];
}

/** An order does not record transfers, and learns of a resale later than its ticket. */
function handoverOf(passes: Pass[]): { title: string; body: string } | null {
  const gone = passes.filter(({ status }) => status === 'transferred' || status === 'resold');
  const kept = passes.filter(({ status }) => status !== 'void').length - gone.length;
  if (kept > 0 && kept < passes.length) return { title: words.kept(kept, passes.length), body: words.paidBody };
  if (gone.length === 0) return null;
  return gone.every(({ status }) => status === 'resold') ? orderTexts.seats.resold : words.passedOn;
}

export function Outcome({ order, expired, history, passes }: OutcomeProps): ReactNode {
  const isPaid = order.status === 'complete';
  const isLost = isPaid ? hasNoTicketLeft(order) : order.showCancelled;
  const change = isLost ? lossOf(order) : isPaid && handoverOf(passes);
  if (change) return <Notice outcome title={change.title}>{change.body}</Notice>;
  if (isPaid) {
    return (
      <Notice tone="good" outcome title={order.tickets ? words.booked(order.tickets.length) : words.paid} actions={<ButtonLink to="/my-tickets">{texts.nav.mine}</ButtonLink>}>
        {order.test ? words.testBody : words.paidBody}
      </Notice>
    );
  }
  if (history[0]?.event === 'payment_adopted') return <Notice outcome title={words.lost}>{words.lostBody}</Notice>;
  const end = history.find(({ event }) => event === 'cancelled');
  const endedBy = words.endedBy[end?.reason ?? ''];
  const unclear = history.some((entry) => entry.reason === 'payment_unclear');
  // Certain only when the history is here, and nobody had to look for money that was taken.
  const isFree = !unclear && end && !history.some(({ event }) => /^(refund|settled|recheck)/.test(event));
  const showId = order.showId ?? order.show?.id;
  return (
    <Notice
      outcome
      title={unclear ? words.unclear : expired ? words.expired : (endedBy ?? words.cancelled)}
      actions={
        <>
          {!isShowTakenDown(order) && (
            <ButtonLink look="primary" to={showId ? `/shows/${showId}` : `/tickets/${order.ticket.id}`}>
              {showId ? orderTexts.seats.show : words.lookAgain}
            </ButtonLink>
          )}
          <ButtonLink to="/">{words.back}</ButtonLink>
        </>
      }
    >
      {expired ? words.expiredBody : endedBy ? words.endedBody : words.cancelledBody} {isFree ? words.notCharged : words.refund}
    </Notice>
  );
}
