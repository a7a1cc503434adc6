// The tickets of an order for a show, with their total.
import type { ReactNode } from 'react';
import { ButtonLink } from '@/components/Button';
import { Panel } from '@/components/Page';
import { money } from '@/lib/format';
import { orderTexts } from '@/lib/orderTexts';
import type { Order } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import { isShowTakenDown } from './summary';
import css from './OrderView.module.css';

export function OrderSeats({ order }: { order: Order }): ReactNode {
  const currency = useCurrency();
  const words = orderTexts.seats;
  const { tickets, showId, total = 0 } = order;
  if (!tickets || !showId) return null;
  return (
    <Panel>
      <div className={css.seats}>
        <div>
          <h2>{words.count(tickets.length)}</h2>
          {!isShowTakenDown(order) && <ButtonLink to={`/shows/${showId}`}>{words.show}</ButtonLink>}
        </div>
        {order.offer && order.status === 'created' && <p>{words.offer}</p>}
        <ul>
          {tickets.map(({ id, section, row, seat, category, price, status }) => (
            <li key={id}>
              <span>
                <bdi>{seat ? words.place(section, row, seat) : words.standing}</bdi>
                <small className="soft">{[category, price === 0 && status === 'relisted' ? words.returned : words.status[status]].filter(Boolean).join(' · ')}</small>
              </span>
              {money(price, currency)}
            </li>
          ))}
        </ul>
        <div>
          <strong>{words.total}</strong>
          <strong>{money(total, currency)}</strong>
        </div>
      </div>
    </Panel>
  );
}
