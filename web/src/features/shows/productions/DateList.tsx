// The dates of a production, each with a link to its own page.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Section } from '@/components/Page';
import { money } from '@/lib/format';
import { Link } from '@/lib/router';
import { useCurrency } from '@/lib/session';
import { wallClock } from '@/lib/venueTime';
import type { Production, ProductionDate } from '../api';
import css from '../shows.module.css';
import { showStates } from '../states';

interface Props {
  production: Production;
  to: (date: ProductionDate) => string;
}

export function DateList({ production: { dates, timeZone }, to }: Props): ReactNode {
  const currency = useCurrency();
  return (
    <Section title={t`Dates`} beside={<p className={css.small}>{t`Times in ${{ zone: timeZone }}`}</p>}>
      <ul className={css.dates}>
        {dates.map((date) => {
          const { id, status, soldOut, startsAt, startsAtUtc, lowestPrice } = date;
          const time = <time dateTime={startsAtUtc}>{wallClock(startsAt)}</time>;
          const isSoldOut = status === 'on_sale' && soldOut;
          const isClosed = isSoldOut || ['stopped', 'ended', 'cancelled'].includes(status);
          return (
            <li key={id}>
              {status === 'unavailable' ? time : <Link to={to(date)}>{time}</Link>}
              <p className={css.dateFacts}>
                <span className={isClosed ? css.lost : undefined}>{status === 'unavailable' ? t`Not available at the moment` : isSoldOut ? t`Sold out` : showStates()[status]}</span>
                {lowestPrice !== undefined && !isClosed && <span>{t`from ${{ price: money(lowestPrice, currency) }}`}</span>}
              </p>
            </li>
          );
        })}
      </ul>
      {dates.some(({ lowestPrice }) => lowestPrice) && <p className={css.small}>{t`Prices include any tax and fees.`}</p>}
    </Section>
  );
}
