// A production's dates with their sales, and those that have not followed its latest change.
import { t } from '@lingui/core/macro';
import { type ReactNode, useEffect, useState } from 'react';
import { Calendar, listed_dates_max, useDay } from '@/components/Calendar';
import { Check } from '@/components/Check';
import { Loading, NextPage } from '@/components/Loading';
import css from '@/components/office.module.css';
import { Section } from '@/components/Page';
import type { Production } from '@/features/shows/api';
import { DateList, isOpenDate, ZoneNote } from '@/features/shows/productions/DateList';
import { serverNow } from '@/lib/clock';
import { rowsIn } from '@/lib/office';
import { Link } from '@/lib/router';
import { wallClock } from '@/lib/venueTime';
import { fromToday, useDates } from '../overview/dates';
import { DatesTable } from '../overview/DatesTable';

export function ProductionDates({ production }: { production: Production }): ReactNode {
  const { id, dates, timeZone } = production;
  const past = dates.filter(({ startsAtUtc }) => Date.parse(startsAtUtc) < serverNow()).length;
  const [hasPast, setHasPast] = useState(past === dates.length);
  const marked = dates.map((date) => ({ startsAt: date.startsAt, isOpen: isOpenDate(date) }));
  const [day, setDay] = useDay(id, marked);
  const hasCalendar = dates.length > listed_dates_max;
  const start = hasCalendar ? { from: day, timeZone } : hasPast ? {} : fromToday();
  const list = useDates({ productionId: id, ...start });
  const { refetch } = list;
  const states = dates.map(({ status }) => status).join();
  useEffect(() => void refetch({ cancelRefetch: false }), [refetch, states]);
  const behind = dates.filter(
    ({ pending, problem, status }) => pending || problem || status === 'unavailable',
  );
  // The dates must stay within reach while their sales cannot be read.
  if (!list.data && list.failureReason)
    return <DateList production={production} to={(date) => `/shows/${date.id}/manage`} />;
  return (
    <Section title={t`Dates`} beside={<ZoneNote production={production} />}>
      {behind.length > 0 && (
        <ul>
          {behind.map((date) => (
            <li key={date.id}>
              <Link to={`/shows/${date.id}/manage`}>{wallClock(date.startsAt)}</Link>{' '}
              {date.problem ? (
                <span className={css.lost}>{t`Not changed: ${{ problem: date.problem }}`}</span>
              ) : date.pending ? (
                t`The latest change is being applied.`
              ) : (
                t`Not available at the moment`
              )}
            </li>
          ))}
        </ul>
      )}
      {hasCalendar && <Calendar dates={marked} day={day} onChange={setDay} />}
      {past > 0 && !hasCalendar && (
        <Check
          checked={hasPast}
          onChange={({ target }) => setHasPast(target.checked)}
        >{t`Show past dates`}</Check>
      )}
      {list.data ? <DatesTable dates={rowsIn(list)} hasTitles={false} /> : <Loading query={list} />}
      <NextPage list={list} />
    </Section>
  );
}
