// The basket: its orders, what became of them, and one payment for those that are open.
import { plural, t } from '@lingui/core/macro';
import { useQueries } from '@tanstack/react-query';
import { type ReactNode, useEffect } from 'react';
import { ButtonLink } from '@/components/Button';
import { fieldErrors, Notice } from '@/components/Notice';
import office from '@/components/office.module.css';
import { Empty, Panel, TicketSkeletons } from '@/components/Page';
import { useAnnounced } from '@/lib/announce';
import { arePaidTogether, type BasketEntry, isOpen, noteInBasket, useBasket } from '@/lib/basket';
import { useLocation } from '@/lib/router';
import type { Order } from '@/lib/schema';
import { orderQuery } from '../api';
import css from '../OrderView.module.css';
import { isUnpaid } from '../summary';
import { useRelatedBasket } from '../useRelated';
import { useSale } from '../useSale';
import { BasketPayment } from './BasketPayment';
import { BasketRow } from './BasketRow';
import { BasketFiles, PaidLines } from './Receipt';

export function BasketView(): ReactNode {
  const all = useBasket();
  const wanted = useLocation().search.get('order');
  const chosen = all.find(({ id }) => id === wanted) ?? all.at(-1);
  if (!chosen) {
    return (
      <Empty
        title={t`Your basket is empty`}
        action={<ButtonLink look="primary" to="/">{t`See what is for sale`}</ButtonLink>}
      >
        {t`Reserve tickets and choose “Add another show” to pay for several shows at once.`}
      </Empty>
    );
  }
  const apart = all.filter((each) => isOpen(each) && !arePaidTogether(each, chosen));
  return (
    <>
      {apart[0] && (
        <Notice
          isLine
          actions={
            <ButtonLink to={`/basket?order=${apart[0].id}`}>{t`Go to the order`}</ButtonLink>
          }
        >
          {plural(
            { count: apart.length },
            {
              one: '# more order needs a separate payment, because its seller or buyer is different.',
              other:
                '# more orders need a separate payment, because their seller or buyer is different.',
            },
          )}
        </Notice>
      )}
      <Orders
        key={`${chosen.sellerId} ${chosen.userId}`}
        entries={all.filter((each) => arePaidTogether(each, chosen))}
      />
    </>
  );
}

function Orders({ entries }: { entries: BasketEntry[] }): ReactNode {
  const queries = useQueries({ queries: entries.map(({ id }) => orderQuery(id)) });
  const orders = queries.flatMap(({ data, error }) => (data && !error ? [data] : []));
  useEffect(() => orders.forEach(noteInBasket));
  const open = orders.filter(isUnpaid);
  const paid = orders.findLast(({ status }) => status === 'complete');
  const isPaid = open.length === 0 && paid !== undefined;
  useAnnounced(isPaid ? t`Payment received.` : null);

  const layout = (side: ReactNode, error?: unknown): ReactNode => (
    <div className={css.basket}>
      <Panel>
        <ul className={office.rows} aria-label={t`Orders in your basket`}>
          {entries.map(({ id }, at) => (
            <BasketRow
              key={id}
              id={id}
              order={queries[at]?.error ? undefined : queries[at]?.data}
              failure={queries[at]?.failureReason}
              refusals={fieldErrors(error, `orders[${open.findIndex((each) => each.id === id)}]`)}
            />
          ))}
        </ul>
        {!isPaid && <ButtonLink to="/">{t`Add another show`}</ButtonLink>}
      </Panel>
      {side}
    </div>
  );
  const frame = (payment: ReactNode, error?: unknown): ReactNode =>
    layout(<Panel>{payment}</Panel>, error);
  // No payment is offered while an order is unknown, because it would be left out unnoticed.
  if (queries.some(({ isPending }) => isPending)) return frame(<TicketSkeletons count={1} />);
  const [first, ...others] = open;
  if (first) return <BasketPayment orders={[first, ...others]} frame={frame} />;
  return (
    <>
      {isPaid && (
        <Notice
          tone="good"
          outcome
          title={t`The tickets are yours`}
        >{t`Open an order to see its ticket codes.`}</Notice>
      )}
      {layout(paid && <Paid order={paid} />)}
    </>
  );
}

function Paid({ order }: { order: Order }): ReactNode {
  const basket = useRelatedBasket(useSale(order)?.basketId, order);
  if (!basket) return null;
  return (
    <Panel>
      <PaidLines basket={basket} />
      <BasketFiles basket={basket} />
    </Panel>
  );
}
