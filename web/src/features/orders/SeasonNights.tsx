// All nights of the season that an order belongs to, and the way to return it.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { Disclosure } from '@/components/Disclosure';
import { Notice } from '@/components/Notice';
import { Panel } from '@/components/Page';
import { useAnnounced } from '@/lib/announce';
import { serverNow } from '@/lib/clock';
import { money } from '@/lib/format';
import { occasionText, seasonText } from '@/lib/occasion';
import { Link } from '@/lib/router';
import type { Order } from '@/lib/schema';
import { useShowOf } from '@/lib/sellerOffers';
import { useCurrency } from '@/lib/session';
import css from './OrderView.module.css';
import { SeasonReturn } from './SeasonReturn';
import { hasNoTicketLeft, isAllExchanged, isBefore, totalOf } from './summary';
import { useRelatedOrders } from './useRelated';
import { useSale, useSeasonOf } from './useSale';

const startOf = ({ show }: Order): number => Date.parse(show?.startsAtUtc ?? '') || 0;

export function SeasonNights({ order }: { order: Order }): ReactNode {
  const currency = useCurrency();
  const season = useSeasonOf(order);
  const nights = useRelatedOrders(season?.orderIds ?? []).sort((a, b) => startOf(a) - startOf(b));
  // The first night that has a ticket left closes the returns first.
  const next = useShowOf(
    nights.find((night) => night.status === 'complete' && !hasNoTicketLeft(night))?.showId,
  );
  const [refund, setRefund] = useState<number>();
  const returned =
    refund === undefined
      ? null
      : t`The season ticket was returned. You get ${{ amount: money(refund, currency) }} back.`;
  useAnnounced(returned);
  if (!season) return null;
  const whole = t`Return the whole season ticket`;
  const form = (close: () => void): ReactNode => (
    <SeasonReturn order={order} close={close} onReturned={setRefund} />
  );
  return (
    <Panel>
      <div className={css.seats}>
        <h2 dir="auto">{season.name}</h2>
        <p className="soft">{seasonText(season.orderIds.length)}</p>
        <ul aria-label={t`Dates`}>
          {nights.map((night) => (
            <li key={night.id}>
              <span>
                {night.id === order.id || order.status !== 'complete' ? (
                  <bdi>{night.ticket.title}</bdi>
                ) : (
                  <Link to={`/orders/${night.id}`} dir="auto">
                    {night.ticket.title}
                  </Link>
                )}
                <small className="soft">{occasionText(night.show)}</small>
                {night.showCancelled ? (
                  <small>{t`The show is cancelled`}</small>
                ) : (
                  hasNoTicketLeft(night) && <Loss night={night} />
                )}
              </span>
              <data value={totalOf(night)}>{money(totalOf(night), currency)}</data>
            </li>
          ))}
        </ul>
        <div>
          <strong>{t`Total`}</strong>
          <strong>{money(season.total, currency)}</strong>
        </div>
      </div>
      {returned && (
        <Notice tone="good" outcome>
          {returned}
        </Notice>
      )}
      <Disclosure
        items={[
          next !== undefined &&
            isBefore(next, next.returnHoursBefore, serverNow()) && { label: whole, form },
        ]}
      />
    </Panel>
  );
}

function Loss({ night }: { night: Order }): ReactNode {
  const sale = useSale(night);
  return sale && <small>{isAllExchanged(sale, night) ? t`Exchanged` : t`No longer valid`}</small>;
}
