// The orders of the signed-in user, newest first: all of them, or those that came to something.
import { plural, t } from '@lingui/core/macro';
import { useQuery } from '@tanstack/react-query';
import { ButtonLink } from '@/components/Button';
import { Empty, LoadFailure, Section, TicketSkeletons } from '@/components/Page';
import { TicketPaper } from '@/components/TicketPaper';
import { useMore } from '@/components/useMore';
import { useRemaining } from '@/lib/clock';
import { clockText, isolated } from '@/lib/format';
import { useLocation } from '@/lib/router';
import type { Order } from '@/lib/schema';
import { occasionText } from '@/lib/occasion';
import { myOrdersQuery } from './api';
import { hasNoTicketLeft, isAllExchanged, isFree, lossOf, totalOf } from './summary';
import { useSale } from './useSale';
import css from './OrderView.module.css';
import { disputeStates, refundStates } from '@/lib/saleStates';

const orderStates = () => ({
  created: t`Waiting for payment`,
  'awaiting:payment': t`Payment in progress`,
  complete: t`Paid`,
  cancelled: t`Cancelled`,
});

function stateOf(order: Order): string {
  if (hasNoTicketLeft(order)) return lossOf(order).title;
  if (!isFree(order) || order.status === 'cancelled') return orderStates()[order.status];
  return order.status === 'complete' ? t`Confirmed` : t`Reserved for you`;
}

// An order gives the status of its last refund, which may have been for only a part of it.
function refundOf(order: Order, status: NonNullable<Order['refundStatus']>): string {
  const isPartial = order.status === 'complete' && !hasNoTicketLeft(order);
  if (isFree(order)) return isPartial ? t`Partly returned` : t`Returned, with nothing to refund`;
  return isPartial && status === 'succeeded' ? t`Partly refunded` : refundStates()[status];
}

export function MyOrders({ only }: { only?: Order['status'] }) {
  const query = useQuery(myOrdersQuery);
  const cameByLink = useLocation().search.has('linked');
  const rows = query.data?.filter((order) => !only || order.status === only) ?? [];
  if (!query.data) {
    return query.failureReason ? (
      <LoadFailure error={query.failureReason} retry={() => void query.refetch()} />
    ) : (
      <TicketSkeletons count={2} />
    );
  }
  if (rows.length > 0) return <Rows orders={rows} />;
  return (
    <Empty
      title={only ? t`You have not bought a ticket yet` : t`No orders yet`}
      action={
        <ButtonLink look="primary" to="/">
          {t`See what is for sale`}
        </ButtonLink>
      }
    >
      {cameByLink
        ? t`The link has signed you in, but this address has no completed order. If it was for free tickets whose reservation has ended, order them again.`
        : t`When you buy a ticket, you will find it here.`}
    </Empty>
  );
}

/** What one holds and has not paid yet, under a heading; nothing when there is nothing. */
export function OrdersToPay() {
  const open = useQuery(myOrdersQuery).data?.filter(({ status }) => status === 'created' || status === 'awaiting:payment') ?? [];
  if (open.length === 0) return null;
  return (
    <Section title={open.every(isFree) ? t`Waiting for your confirmation` : t`Waiting for payment`}>
      <Rows orders={open} />
    </Section>
  );
}

function Rows({ orders }: { orders: Order[] }) {
  const { shown, more } = useMore(orders);
  return (
    <>
      <ul className={css.list}>
        {shown.map((order) => (
          <li key={order.id} className={css.row}>
            <Row order={order} />
          </li>
        ))}
      </ul>
      {more}
    </>
  );
}

function Row({ order }: { order: Order }) {
  const left_ms = useRemaining(order.status === 'created' ? order.expiresAt : null);
  const { id, title } = order.ticket;
  const isVoid = order.status === 'cancelled' || hasNoTicketLeft(order);
  const isExchanged = isAllExchanged(useSale(order, order.showId !== undefined && hasNoTicketLeft(order)), order);
  const stamp =
    isExchanged ? { text: t`Exchanged`, tone: 'quiet' as const }
    : isVoid ? { text: t`Void` }
    : order.status === 'complete' && order.test ? { text: t`Test`, tone: 'quiet' as const }
    : order.status === 'complete' ? { text: isFree(order) ? t`Free` : t`Paid`, tone: 'good' as const }
    : null;
  return (
    <>
      <TicketPaper
        id={id}
        title={title}
        occasion={occasionText(order.show)}
        price={totalOf(order)}
        {...(order.tickets && { note: plural({ count: order.tickets.length }, { one: '# ticket', other: '# tickets' }) })}
        to={`/orders/${order.id}`}
        state={isVoid ? 'void' : 'open'}
        stamp={stamp}
      />
      <div className={css.facts}>
        <p className={css.status} data-status={isVoid ? 'cancelled' : order.status}>
          {isExchanged ? t`Exchanged` : stateOf(order)}
        </p>
        {order.seasonName && <p className="soft">{t`Season: ${{ name: isolated(order.seasonName) }}`}</p>}
        {order.refundStatus && !isExchanged && <p className="soft">{refundOf(order, order.refundStatus)}</p>}
        {order.disputeStatus && <p className="soft">{disputeStates()[order.disputeStatus]}</p>}
        {left_ms > 0 && <p className="soft">{t`${{ time: clockText(left_ms) }} left`}</p>}
      </div>
    </>
  );
}
