// The dates in the form of a production: a series fills a list in which each date can be changed.
import { plural, t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { fieldErrors } from '@/components/Notice';
import { announce } from '@/lib/announce';
import { serverNow } from '@/lib/clock';
import { locale } from '@/lib/format';
import { localTime } from '@/lib/zones';
import { timeInputType } from '../seller/timeErrors';
import css from '../shows.module.css';
import { dates_max, datesOf, type Series } from './series';

const open_dates_max = 40; // a longer list is folded, unless it has an error
const week = [1, 2, 3, 4, 5, 6, 0];
const weekdayName = (weekday: number): string => new Date(Date.UTC(2023, 0, 1 + weekday)).toLocaleDateString(locale(), { weekday: 'short', timeZone: 'UTC' });

/** The fields at which DateFields shows the errors of a request with these dates. */
export const dateFieldNames = (sent: string[] = []): string[] => ['dates', ...sent.map((_, i) => `dates[${i}]`)];

interface Props {
  dates: string[];
  timeZone: string;
  onChange: (dates: string[]) => void;
  error: unknown;
  /** The dates that the error is about. */
  sent: string[] | undefined;
}

export function DateFields({ dates, timeZone, onChange, error, sent = [] }: Props): ReactNode {
  const [series, setSeries] = useState<Series>({ first: '', last: '', time: '19:30', weekdays: week });
  const fresh = datesOf(series, localTime(new Date(serverNow()), timeZone)).filter((date) => !dates.includes(date));
  const { slots } = series;
  const isTooLong = dates.length + fresh.length > dates_max;
  const toggle = (day: number): void => setSeries({ ...series, weekdays: week.filter((each) => series.weekdays.includes(each) !== (each === day)) });
  const add = (): void => {
    onChange([...dates, ...fresh]);
    announce(t`The list has ${plural({ count: dates.length + fresh.length }, { one: '# date', other: '# dates' })}.`);
  };
  const listErrors = dates.length === sent.length ? fieldErrors(error, 'dates').map((message) => (sent.length === 0 ? t`Add at least one date to the list.` : message)) : [];
  const lastErrors = isTooLong ? [t`A production can have at most ${{ most: dates_max }} dates.`] : series.last && series.last < series.first ? [t`The last day is before the first.`] : [];
  // An error stays with its date when another one is removed, and goes when the date is changed.
  const errorsOf = (date: string, i: number): string[] => fieldErrors(error, `dates[${sent[i] === date ? i : sent.indexOf(date)}]`);
  const [isUnfolded, setUnfolded] = useState(false);
  if (!isUnfolded && dates.some((date, i) => date === '' || errorsOf(date, i).length > 0)) setUnfolded(true);
  const isFolded = dates.length > open_dates_max && !isUnfolded;
  return (
    <div className={css.stack}>
      <fieldset className={css.group}>
        <legend>{t`A series of dates`}</legend>
        <Field type="date" label={t`First day`} value={series.first} errors={listErrors} onChange={(event) => setSeries({ ...series, first: event.target.value })} />
        <Field type="date" label={t`Last day`} value={series.last} errors={lastErrors} onChange={(event) => setSeries({ ...series, last: event.target.value })} />
        <Field type="time" label={t`Time`} value={series.time} onChange={(event) => setSeries({ ...series, time: event.target.value })} />
        {slots && <Field type="time" label={t`Last slot`} value={slots.until} errors={slots.until && slots.until < series.time ? [t`The last slot is before the first.`] : []} onChange={(event) => setSeries({ ...series, slots: { ...slots, until: event.target.value } })} />}
        {slots && <Field inputMode="numeric" label={t`Minutes between slots`} value={slots.every} errors={/^[1-9]\d*$/.test(slots.every) ? [] : [t`Enter a whole number of minutes.`]} onChange={(event) => setSeries({ ...series, slots: { ...slots, every: event.target.value } })} />}
        <label className={`${css.check} ${css.whole}`}>
          <input type="checkbox" checked={slots !== undefined} onChange={(event) => setSeries({ ...series, slots: event.target.checked ? { until: '', every: '60' } : undefined })} />
          <span>{t`Several slots each day`}</span>
        </label>
        <div role="group" aria-label={t`Weekdays`} className={`${css.row} ${css.whole}`}>
          {week.map((day) => (
            <label key={day} className={css.check}>
              <input type="checkbox" checked={series.weekdays.includes(day)} onChange={() => toggle(day)} />
              <span>{weekdayName(day)}</span>
            </label>
          ))}
        </div>
        <div className={`${css.row} ${css.whole}`}>
          <Button look={fresh.length > 0 ? 'primary' : 'plain'} aria-disabled={fresh.length === 0 || isTooLong} onClick={() => fresh.length > 0 && !isTooLong && add()}>
            {fresh.length > 0 && !isTooLong ? t`Add ${plural({ count: fresh.length }, { one: '# date', other: '# dates' })} to the list` : t`Add to the list`}
          </Button>
          <Button look="quiet" onClick={() => onChange([...dates, ''])}>{t`Add a single date`}</Button>
        </div>
      </fieldset>
      {isFolded && (
        <p className={css.row}>
          {t`The list has ${plural({ count: dates.length }, { one: '# date', other: '# dates' })}.`}
          <Button look="quiet" onClick={() => setUnfolded(true)}>{t`Edit the list`}</Button>
        </p>
      )}
      {dates.length > 0 && !isFolded && (
        <ul className={css.dateFields}>
          {dates.map((date, i) => {
            const weekday = new Date(`${date.slice(0, 10)}T00:00Z`).getUTCDay();
            const name = t`Date ${{ number: i + 1 }}`;
            return (
              <li key={i}>
                <Field label={Number.isNaN(weekday) ? name : `${name} · ${weekdayName(weekday)}`} type={timeInputType(date, errorsOf(date, i))} value={date} errors={errorsOf(date, i)} onChange={(event) => onChange(dates.with(i, event.target.value))} />
                <Button look="quiet" aria-label={t`Remove date ${{ number: i + 1 }}`} onClick={() => onChange(dates.toSpliced(i, 1))}>
                  {t`Remove`}
                </Button>
              </li>
            );
          })}
        </ul>
      )}
    </div>
  );
}
