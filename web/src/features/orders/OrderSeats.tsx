// The tickets of an order for a show, with their total.
import { plural, t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { ButtonLink } from '@/components/Button';
import { Panel } from '@/components/Page';
import { formatCount, isolated, money } from '@/lib/format';
import type { Order } from '@/lib/schema';
import { seatText } from '@/lib/seat';
import { useCurrency } from '@/lib/session';
import { isShowTakenDown, wasExchanged } from './summary';
import { useSale } from './useSale';
import css from './OrderView.module.css';

const seatStates = () => ({ unpaid: '', valid: '', void: t`No longer valid`, relisted: t`Refunded`, resold: t`Resold` });

export function OrderSeats({ order }: { order: Order }): ReactNode {
  const currency = useCurrency();
  const { tickets, extras = [], showId, total = 0, code, discount, bookingFee, taxRate, tax } = order;
  const sale = useSale(order, order.status === 'complete');
  if (!tickets || !showId) return null;
  const part = (name: string, amount: number | undefined): ReactNode => (
    <div className={css.part}>
      <span>{name}</span>
      {amount !== undefined && <span>{money(amount, currency)}</span>}
    </div>
  );
  return (
    <Panel>
      <div className={css.seats}>
        <div>
          <h2>{plural({ count: tickets.length }, { one: '# ticket', other: '# tickets' })}</h2>
          {!isShowTakenDown(order) && <ButtonLink to={`/shows/${showId}`}>{t`See the show`}</ButtonLink>}
        </div>
        {order.orderNumber && <p className="soft">{t`Order ${{ id: order.orderNumber }}`}</p>}
        <ul>
          {tickets.map(({ id, section, row, seat, category, price, status }) => (
            <li key={id}>
              <span>
                <bdi>{seat ? seatText({ section, row, seat }) : t`General admission`}</bdi>
                <small className="soft">{[category, wasExchanged(sale, id) ? t`Exchanged` : (price === 0 || order.refundStatus !== 'succeeded') && status === 'relisted' ? t`Returned` : seatStates()[status]].filter(Boolean).join(' · ')}</small>
              </span>
              {money(price, currency)}
            </li>
          ))}
          {extras.map(({ id, name, price, status }) => (
            <li key={id}>
              <span>
                <bdi>{name}</bdi>
                <small className="soft">{status !== 'valid' && status !== 'unpaid' && t`Returned`}</small>
              </span>
              {money(price, currency)}
            </li>
          ))}
        </ul>
        <div>
          <strong>{t`Total`}</strong>
          <strong>{money(total, currency)}</strong>
        </div>
        {bookingFee !== undefined && part(t`Included booking fee`, bookingFee)}
        {taxRate !== undefined && part(extras.some((each) => each.taxRate !== taxRate) ? t`Included VAT` : t`Included ${{ rate: formatCount(taxRate) }}% VAT`, tax)}
        {code !== undefined && part(discount ? t`Saved with code ${{ code: isolated(code) }}` : t`Code ${{ code: isolated(code) }} is applied`, discount)}
      </div>
    </Panel>
  );
}
