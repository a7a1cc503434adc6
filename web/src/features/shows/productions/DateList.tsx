// The dates of a production, each with a link to its own page.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { ByDay } from '@/components/Calendar';
import { Section } from '@/components/Page';
import { money } from '@/lib/format';
import { Link } from '@/lib/router';
import { useCurrency } from '@/lib/session';
import { timeOfDay, wallClock, zoneNote } from '@/lib/venueTime';
import type { Production, ProductionDate } from '../api';
import css from '../shows.module.css';
import { showStates } from '../states';

interface Props {
  production: Production;
  to: (date: ProductionDate) => string;
}

const isSoldOut = ({ status, soldOut }: ProductionDate): boolean => status === 'on_sale' && soldOut;

export const isOpenDate = (date: ProductionDate): boolean => !isSoldOut(date) && !['stopped', 'ended', 'cancelled'].includes(date.status);

export function ZoneNote({ production: { dates, timeZone } }: { production: Production }): ReactNode {
  const note = dates[0] && zoneNote(dates[0].startsAt, timeZone);
  return note && <p className={css.small}>{note}</p>;
}

export function DateList({ production, to }: Props): ReactNode {
  const currency = useCurrency();
  const { dates } = production;
  const item = (date: ProductionDate, isOneDay: boolean): ReactNode => {
    const { id, status, startsAt, startsAtUtc, lowestPrice } = date;
    const time = <time dateTime={startsAtUtc}>{isOneDay ? timeOfDay(startsAt) : wallClock(startsAt)}</time>;
    return (
      <li key={id}>
        {status === 'unavailable' ? time : <Link to={to(date)}>{time}</Link>}
        <p className={css.dateFacts}>
          <span className={isOpenDate(date) ? undefined : css.lost}>{status === 'unavailable' ? t`Not available at the moment` : isSoldOut(date) ? t`Sold out` : showStates()[status]}</span>
          {lowestPrice !== undefined && isOpenDate(date) && <span>{t`from ${{ price: money(lowestPrice, currency) }}`}</span>}
        </p>
      </li>
    );
  };
  return (
    <Section title={t`Dates`} beside={<ZoneNote production={production} />}>
      <ByDay name={production.id} dates={dates} isOpen={isOpenDate}>
        {(shown, isOneDay) => <ul className={css.dates} data-times={isOneDay}>{shown.map((date) => item(date, isOneDay))}</ul>}
      </ByDay>
      {dates.some(({ lowestPrice }) => lowestPrice) && <p className={css.small}>{t`Prices include any tax and fees.`}</p>}
    </Section>
  );
}
