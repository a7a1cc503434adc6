// How an order ended. It is loaded on demand, because the checkout does not need it.
import { plural, t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { ButtonLink } from '@/components/Button';
import { Notice } from '@/components/Notice';
import { guestToken } from '@/lib/guest';
import type { Order, OrderHistoryEntry, Pass } from '@/lib/schema';
import { hasNoTicketLeft, isAllExchanged, isFree, isShowTakenDown, lossOf, wasLost } from './summary';
import { useSale } from './useSale';

const endings = () => ({ by_seller: t`The seller ended the reservation`, by_operator: t`The operator ended the reservation` } as Record<string, string>);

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
  if (kept > 0 && kept < passes.length) return { title: t`You still have ${{ count: kept }} of ${plural({ all: passes.length }, { one: '# ticket', other: '# tickets' })}`, body: t`Show the code below at the door.` };
  if (gone.length === 0) return null;
  return gone.every(({ status }) => status === 'resold') ? { title: t`Resold`, body: t`Your code is no longer valid.` } : { title: t`Passed on`, body: t`Your code is no longer valid.` };
}

export function Outcome({ order, expired, history, passes }: OutcomeProps): ReactNode {
  const isPaid = order.status === 'complete';
  const isLost = isPaid ? hasNoTicketLeft(order) : order.showCancelled;
  const sale = useSale(order, isPaid);
  const isExchanged = isAllExchanged(sale, order);
  const change = isExchanged ? { title: t`Exchanged`, body: t`Your code is no longer valid.` } : isLost ? lossOf(order) : isPaid && handoverOf(passes);
  if (change) return <Notice outcome title={change.title}>{change.body}</Notice>;
  if (isPaid) {
    return (
      <Notice tone="good" outcome title={order.tickets ? plural({ count: order.tickets.length }, { one: 'The ticket is yours', other: 'The tickets are yours' }) : t`It is yours`} actions={!guestToken() && <ButtonLink to="/my-tickets">{t`My tickets`}</ButtonLink>}>
        {order.test ? t`This shop did not receive real money for it.` : t`Show the code below at the door.`}
        {order.seasonId && <p>{t`Each date of your season ticket has its own page and codes.`}</p>}
      </Notice>
    );
  }
  if (wasLost(history)) return <Notice outcome title={t`The shop lost this order`}>{t`After a technical fault, its tickets are not valid. What you paid goes back to you.`}</Notice>;
  const end = history.find(({ event }) => event === 'cancelled');
  const endedBy = endings()[end?.reason ?? ''];
  const unclear = history.some((entry) => entry.reason === 'payment_unclear');
  // Certain only when the history is here, and nobody had to look for money that was taken.
  const isUncharged = !unclear && end && !history.some(({ event }) => /^(refund|settled|recheck)/.test(event));
  const showId = order.showId ?? order.show?.id;
  const mayBeTakenDown = showId ? isShowTakenDown(order) : end?.reason === 'by_operator';
  return (
    <Notice
      outcome
      title={unclear ? t`No word from the bank` : expired ? t`Time ran out` : (endedBy ?? t`You let it go`)}
      actions={
        <>
          {!mayBeTakenDown && (
            <ButtonLink look="primary" to={showId ? `/shows/${showId}` : `/tickets/${order.ticket.id}`}>
              {showId ? t`See the show` : t`Look at the ticket again`}
            </ButtonLink>
          )}
          <ButtonLink to="/">{t`Back to the tickets`}</ButtonLink>
        </>
      }
    >
      {expired && !isFree(order) ? t`It was not paid in time, so it is no longer reserved for you.` : endedBy ? t`Nothing is reserved for you any more.` : t`It is no longer reserved for you.`} {!isFree(order) && (isUncharged ? t`You were not charged.` : t`If you were charged, you will be refunded.`)}
    </Notice>
  );
}
