// A month at a time, on which a day that has dates is chosen.
import { plural, t } from '@lingui/core/macro';
import { type ReactNode, useId, useState } from 'react';
import { serverNow } from '@/lib/clock';
import { day_ms, locale } from '@/lib/format';
import { readStored, writeStored } from '@/lib/storage';
import { formatLocal } from '@/lib/venueTime';
import { localDay, monthOf, ownZone } from '@/lib/zones';
import { Button } from './Button';
import css from './Calendar.module.css';

/** More dates than this get a calendar. */
export const listed_dates_max = 12;

export interface CalendarDate {
  startsAt: string; // at the venue
  isOpen: boolean;
}

const dayOf = ({ startsAt }: { startsAt: string }): string => startsAt.slice(0, 10);
const longDay = (day: string): string => formatLocal(day, { dateStyle: 'full' });

/** 1 is Monday and 7 is Sunday. Not every browser knows it. */
function firstWeekday(): number {
  type Week = { firstDay: number };
  const region: Intl.Locale & { getWeekInfo?: () => Week; weekInfo?: Week } = new Intl.Locale(
    locale(),
  );
  return (region.getWeekInfo?.() ?? region.weekInfo)?.firstDay ?? 1;
}

/** With the days of other months that fill its first and last week. */
function weeksOf(month: string): string[][] {
  const { from, to } = monthOf(`${month}-01`);
  const start = Date.parse(from) - ((new Date(from).getUTCDay() - firstWeekday() + 7) % 7) * day_ms;
  const dayAt = (offset: number): string =>
    new Date(start + offset * day_ms).toISOString().slice(0, 10);
  const weeks: string[][] = [];
  for (let offset = 0; dayAt(offset) <= to; offset += 7)
    weeks.push(Array.from({ length: 7 }, (_, i) => dayAt(offset + i)));
  return weeks;
}

/** The chosen day, which the tab keeps for a way back. At first it is the next that is open. */
export function useDay(name: string, dates: CalendarDate[]): [string, (day: string) => void] {
  const storage_name = `usher:day:${name}`;
  const [chosen, setChosen] = useState(() => readStored<string>('session', storage_name));
  const today = localDay(new Date(serverNow()), ownZone());
  const days = dates.map(dayOf).sort();
  const open = dates
    .filter(({ isOpen }) => isOpen)
    .map(dayOf)
    .sort();
  const next = [...open, ...days].find((day) => day >= today);
  const choose = (day: string): void => {
    setChosen(day);
    writeStored('session', storage_name, day);
  };
  return [days.find((day) => day === chosen) ?? next ?? days.at(-1) ?? today, choose];
}

interface Props {
  dates: CalendarDate[];
  day: string;
  onChange: (day: string) => void;
}

export function Calendar({ dates, day: chosen, onChange }: Props): ReactNode {
  const titleId = useId();
  const months = [...new Set(dates.map(({ startsAt }) => startsAt.slice(0, 7)))].sort();
  const month = chosen.slice(0, 7);
  const weeks = weeksOf(month);
  const turn = (by: number, label: string, sign: string): ReactNode => {
    const other = months[months.indexOf(month) + by];
    const within = dates.filter(({ startsAt }) => other && startsAt.startsWith(other));
    const [first] = [true, false].flatMap((isOpen) =>
      within
        .filter((date) => date.isOpen === isOpen)
        .map(dayOf)
        .sort(),
    );
    return (
      <Button aria-label={label} aria-disabled={!first} onClick={() => first && onChange(first)}>
        {sign}
      </Button>
    );
  };
  const cell = (day: string): ReactNode => {
    const own = dates.filter((date) => dayOf(date) === day);
    const number = Number(day.slice(8));
    if (own.length === 0) return number;
    const isOpen = own.some((date) => date.isOpen);
    const count = plural(own.length, { one: '# date', other: '# dates' });
    const label = `${longDay(day)}: ${isOpen ? count : t`nothing on sale`}`;
    return (
      <button
        type="button"
        aria-label={label}
        aria-pressed={day === chosen}
        data-open={isOpen}
        onClick={() => onChange(day)}
      >
        {number}
      </button>
    );
  };
  return (
    <div className={css.calendar}>
      <div className={css.head}>
        {turn(-1, t`Earlier month`, '‹')}
        <strong id={titleId}>{formatLocal(chosen, { month: 'long', year: 'numeric' })}</strong>
        {turn(1, t`Later month`, '›')}
      </div>
      <table aria-labelledby={titleId}>
        <thead>
          <tr>
            {weeks[0]?.map((day) => (
              <th key={day} scope="col">
                {formatLocal(day, { weekday: 'short' })}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {weeks.map((week) => (
            <tr key={week[0]}>
              {week.map((day) => (
                <td key={day}>{day.startsWith(month) && cell(day)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

interface ByDayProps<T> {
  name: string;
  dates: T[];
  isOpen: (date: T) => boolean;
  children: (dates: T[], isOneDay: boolean) => ReactNode;
}

/** Shows few dates all at once, and many for one day at a time. */
export function ByDay<T extends { startsAt: string }>({
  name,
  dates,
  isOpen,
  children,
}: ByDayProps<T>): ReactNode {
  const marked = dates.map((date) => ({ startsAt: date.startsAt, isOpen: isOpen(date) }));
  const [day, setDay] = useDay(name, marked);
  if (dates.length <= listed_dates_max) return children(dates, false);
  return (
    <div className={css.byDay}>
      <Calendar dates={marked} day={day} onChange={setDay} />
      <div className={css.day}>
        <h3 aria-live="polite">{longDay(day)}</h3>
        {children(
          dates.filter((date) => dayOf(date) === day),
          true,
        )}
      </div>
    </div>
  );
}
