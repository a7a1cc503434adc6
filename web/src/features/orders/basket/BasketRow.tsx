// One order in the basket.
import { plural, t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { ErrorNotice, Notice } from '@/components/Notice';
import office from '@/components/office.module.css';
import { announce } from '@/lib/announce';
import { removeFromBasket } from '@/lib/basket';
import { formatSoon, money } from '@/lib/format';
import { keys } from '@/lib/keys';
import { occasionText, seasonText } from '@/lib/occasion';
import { Link } from '@/lib/router';
import type { Order } from '@/lib/schema';
import { seatText } from '@/lib/seat';
import { useCurrency } from '@/lib/session';
import { cancelOrder } from '../api';
import { totalOf } from '../summary';
import { useSeasonOf } from '../useSale';

interface Props {
  id: string;
  order: Order | undefined;
  failure: unknown; // why the order could not be read
  refusals: string[];
}

export function BasketRow({ id, order, failure, refusals }: Props): ReactNode {
  const client = useQueryClient();
  const [isAsked, setAsked] = useState(false);
  const isReserved = order?.status === 'created';
  const remove = useMutation({
    mutationFn: async () => isReserved && cancelOrder(order),
    onSuccess: () => {
      removeFromBasket(id);
      announce(t`The order is removed from your basket.`);
    },
    onSettled: () => void client.invalidateQueries({ queryKey: keys.orders }),
  });
  const name = order?.seasonName ?? order?.ticket.title ?? t`Order`;
  const mayRemove = order ? isReserved || order.status === 'cancelled' : Boolean(failure);
  return (
    <li>
      <div className={office.line}>
        {order ? (
          <Summary order={order} name={name} />
        ) : (
          <div>
            <ErrorNotice error={failure} />
          </div>
        )}
        {mayRemove && (
          <Button
            look="quiet"
            aria-label={t`Remove ${name}`}
            aria-expanded={isReserved ? isAsked : undefined}
            onClick={() => (isReserved ? setAsked(!isAsked) : remove.mutate())}
          >{t`Remove`}</Button>
        )}
      </div>
      {refusals.map((message) => (
        <Notice key={message} tone="bad" outcome>
          {message}
        </Notice>
      ))}
      <ErrorNotice error={remove.error} />
      {isAsked && isReserved && (
        <Notice
          actions={
            <>
              <Button
                look="danger"
                busy={remove.isPending}
                onClick={() => remove.mutate()}
              >{t`Yes, let it go`}</Button>
              <Button onClick={() => setAsked(false)}>{t`Keep it`}</Button>
            </>
          }
        >
          {t`This ends your reservation at once, so that others can order.`}
        </Notice>
      )}
    </li>
  );
}

function Summary({ order, name }: { order: Order; name: string }): ReactNode {
  const currency = useCurrency();
  const season = useSeasonOf(order);
  const { tickets = [], status } = order;
  const total = order.seasonId ? season?.total : totalOf(order);
  const states = {
    created: t`Reserved until ${{ time: formatSoon(new Date(order.expiresAt)) }}`,
    'awaiting:payment': t`Payment in progress`,
    complete: t`Paid`,
    cancelled: t`It is no longer reserved, so it is left out of the payment.`,
  };
  return (
    <div>
      <h2 dir="auto">
        <Link to={`/orders/${order.id}`}>{name}</Link>
      </h2>
      <p>{season ? seasonText(season.orderIds.length) : occasionText(order.show)}</p>
      <p>
        {plural({ count: tickets.length }, { one: '# ticket', other: '# tickets' })}
        {total !== undefined && (
          <>
            {' '}
            · <strong>{money(total, currency)}</strong>
          </>
        )}
      </p>
      <p className={office.small} dir="auto">
        {tickets
          .filter(({ seat }) => seat)
          .map(seatText)
          .join(' · ')}
      </p>
      {order.showCancelled && <p className={office.lost}>{t`The show is cancelled`}</p>}
      <p className={status === 'cancelled' ? office.lost : office.small}>{states[status]}</p>
    </div>
  );
}
