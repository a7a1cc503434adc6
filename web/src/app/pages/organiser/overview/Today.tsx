// The shows that take place today, with what staff need for them.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Section } from '@/components/Page';
import { formatCount, money } from '@/lib/format';
import { Link } from '@/lib/router';
import { useCurrency } from '@/lib/session';
import { wallClock } from '@/lib/venueTime';
import { useShowShortcuts } from '../manage/shortcuts';
import type { SellerDate } from './dates';
import { Occupancy, titleLink } from './DatesTable';
import css from './overview.module.css';

export function Today({ dates }: { dates: SellerDate[] }): ReactNode {
  return (
    <Section title={t`Today`}>
      {dates.length === 0 && <p className="soft">{t`No show takes place today.`}</p>}
      <ul className={css.cards}>
        {dates.map((date) => (
          <Card key={date.show.id} date={date} />
        ))}
      </ul>
    </Section>
  );
}

function Card({ date }: { date: SellerDate }): ReactNode {
  const { show, sales } = date;
  const currency = useCurrency();
  const shortcuts = useShowShortcuts(show.id, date.status);
  return (
    <li>
      <div>
        <h3>{titleLink(date)}</h3>
        <p>
          <Link to={`/shows/${show.id}/manage`}>{wallClock(show.startsAt)}</Link> ·{' '}
          <bdi>{show.venue}</bdi>
        </p>
      </div>
      <dl>
        <div>
          <dt>{t`Sold`}</dt>
          <dd>
            <Occupancy date={date} />
          </dd>
        </div>
        <div>
          <dt>{t`Checked in`}</dt>
          <dd>{sales && formatCount(sales.checkedIn)}</dd>
        </div>
        <div>
          <dt>{t`Takings`}</dt>
          <dd>{sales && money(sales.takings, currency)}</dd>
        </div>
      </dl>
      <p className={css.links}>
        {shortcuts.map(({ to, label }) => (
          <Link key={to} to={to}>
            {label}
          </Link>
        ))}
      </p>
    </li>
  );
}
