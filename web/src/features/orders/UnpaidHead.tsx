// The top of an order that is not paid. It must not look like a ticket.
import { plural, t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Artwork } from '@/components/Artwork';
import { posterStockOf, stockOf } from '@/components/seed';
import { formatSoon, money } from '@/lib/format';
import { occasionText, seasonText } from '@/lib/occasion';
import type { Order } from '@/lib/schema';
import { seatText } from '@/lib/seat';
import { useShowOf } from '@/lib/sellerOffers';
import { useCurrency } from '@/lib/session';
import { totalOf } from './summary';
import css from './UnpaidHead.module.css';
import { useSeasonOf } from './useSale';

const seats_named_max = 4; // the full list follows the payment

export function UnpaidHead({ order }: { order: Order }): ReactNode {
  const { showId, tickets, ticket } = order;
  const currency = useCurrency();
  const show = useShowOf(showId);
  const season = useSeasonOf(order);
  const posterId = show?.productionId ?? show?.id;
  const time = formatSoon(new Date(order.expiresAt));
  const seats = tickets?.filter(({ seat }) => seat).map(seatText) ?? [];
  const total = season?.total ?? totalOf(order);
  const due =
    order.status !== 'created'
      ? t`Payment is under way`
      : order.awaitsProof
        ? t`Not yours yet. Confirm your address by ${time}.`
        : total === 0
          ? t`Not yours yet. Accept by ${time}.`
          : t`Not paid yet. Pay by ${time}.`;
  return (
    <header className={css.head}>
      <div
        className={css.poster}
        data-stock={posterId ? posterStockOf(posterId) : stockOf(ticket.id)}
      >
        {show?.picture ? (
          <img src={show.picture.small} alt="" />
        ) : (
          (posterId ?? !showId) && <Artwork id={posterId ?? ticket.id} />
        )}
      </div>
      <div>
        <p className={css.due}>{due}</p>
        <h1 tabIndex={-1} dir="auto">
          {order.seasonName ?? ticket.title}
        </h1>
        {order.show && (
          <p>{season ? seasonText(season.orderIds.length) : occasionText(order.show)}</p>
        )}
        <p>{`${plural({ count: tickets?.length ?? 1 }, { one: '# ticket', other: '# tickets' })} · ${total === 0 ? t`Free` : money(total, currency)}`}</p>
        {seats.length > 0 && seats.length <= seats_named_max && (
          <p className="soft" dir="auto">
            {seats.join(' · ')}
          </p>
        )}
        {order.offer && order.status === 'created' && (
          <p>{t`It is your turn on the waiting list. When the time runs out, the offer goes to the next person.`}</p>
        )}
      </div>
    </header>
  );
}
