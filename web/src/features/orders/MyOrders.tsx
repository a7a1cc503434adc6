// The orders of the signed-in user, newest first: all of them, or those that came to something.
import { useQuery } from '@tanstack/react-query';
import { ButtonLink } from '@/components/Button';
import { Empty, LoadFailure, Section, TicketSkeletons } from '@/components/Page';
import { TicketPaper } from '@/components/TicketPaper';
import { useMore } from '@/components/useMore';
import { useRemaining } from '@/lib/clock';
import { clockText } from '@/lib/format';
import type { Order } from '@/lib/schema';
import { mineTexts } from '@/lib/mineTexts';
import { occasionText } from '@/lib/occasion';
import { orderTexts } from '@/lib/orderTexts';
import { saleTexts } from '@/lib/saleTexts';
import { myOrdersQuery } from './api';
import { hasNoTicketLeft, lossOf, totalOf } from './summary';
import css from './OrderView.module.css';

export function MyOrders({ only }: { only?: Order['status'] }) {
  const query = useQuery(myOrdersQuery);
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
      title={only ? mineTexts.mine.nothingBought : mineTexts.orders.empty}
      action={
        <ButtonLink look="primary" to="/">
          {mineTexts.orders.emptyAction}
        </ButtonLink>
      }
    >
      {mineTexts.orders.emptyBody}
    </Empty>
  );
}

/** What one holds and has not paid yet, under a heading; nothing when there is nothing. */
export function OrdersToPay() {
  const open = useQuery(myOrdersQuery).data?.filter(({ status }) => status === 'created' || status === 'awaiting:payment') ?? [];
  if (open.length === 0) return null;
  return (
    <Section title={mineTexts.mine.toPay}>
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
  const stamp =
    isVoid ? { text: orderTexts.order.cancelledStamp }
    : order.status === 'complete' && order.test ? { text: orderTexts.order.testStamp, tone: 'quiet' as const }
    : order.status === 'complete' ? { text: orderTexts.order.paidStamp, tone: 'good' as const }
    : null;
  return (
    <>
      <TicketPaper
        id={id}
        title={title}
        occasion={occasionText(order.show)}
        price={totalOf(order)}
        {...(order.tickets && { note: orderTexts.seats.count(order.tickets.length) })}
        to={`/orders/${order.id}`}
        state={isVoid ? 'void' : 'open'}
        stamp={stamp}
      />
      <div className={css.facts}>
        <p className={css.status} data-status={isVoid ? 'cancelled' : order.status}>
          {hasNoTicketLeft(order) ? lossOf(order).title : mineTexts.orders.status[order.status]}
        </p>
        {order.refundStatus && <p className="soft">{totalOf(order) === 0 ? saleTexts.returned : saleTexts.refund[order.refundStatus]}</p>}
        {order.disputeStatus && <p className="soft">{saleTexts.dispute[order.disputeStatus]}</p>}
        {left_ms > 0 && <p className="soft">{mineTexts.orders.left(clockText(left_ms))}</p>}
      </div>
    </>
  );
}
