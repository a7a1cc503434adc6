// The start times of a run: the chosen weekdays between two days. They are text in the venue's zone.
import { day_ms } from '@/lib/format';

export const dates_max = 366;

export interface Series {
  first: string;
  last: string; // empty: only the first day
  time: string;
  weekdays: number[]; // Sunday is 0
  /** For timed entry: the last start of each day, and the minutes between starts. */
  slots?: { until: string; every: string };
}

const minutesOf = (time: string): number => Date.parse(`1970-01-01T${time}Z`) / 60_000;

function timesOf({ time, slots }: Series): string[] {
  if (!slots) return time ? [time] : [];
  const [times, step] = [[] as string[], Number(slots.every)];
  if (!Number.isInteger(step) || step < 1) return times;
  for (let at = minutesOf(time); at <= minutesOf(slots.until); at += step) times.push(new Date(at * 60_000).toISOString().slice(11, 16));
  return times;
}

/** It stops at one more than a production can have, and leaves out today's slots before `now`. */
export function datesOf(series: Series, now = ''): string[] {
  const { first, last, weekdays } = series;
  const [dates, times] = [[] as string[], timesOf(series)];
  if (times.length === 0 || weekdays.length === 0) return dates;
  const end = Date.parse(`${last || first}T00:00Z`);
  for (let day = Date.parse(`${first}T00:00Z`); day <= end && dates.length <= dates_max; day += day_ms) {
    if (weekdays.includes(new Date(day).getUTCDay())) dates.push(...times.map((time) => `${new Date(day).toISOString().slice(0, 10)}T${time}`).filter((date) => date > now || date < now.slice(0, 10)));
  }
  return dates.slice(0, dates_max + 1);
}
