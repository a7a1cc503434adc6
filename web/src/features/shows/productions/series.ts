// The start times of a run: the chosen weekdays between two days. They are text in the venue's zone.
import { day_ms } from '@/lib/format';

export const dates_max = 366;

export interface Series {
  first: string;
  last: string; // empty: only the first day
  time: string;
  weekdays: number[]; // Sunday is 0
}

/** It stops at one more than a production can have. */
export function datesOf({ first, last, time, weekdays }: Series): string[] {
  const dates: string[] = [];
  if (!time || weekdays.length === 0) return dates;
  const end = Date.parse(`${last || first}T00:00Z`);
  for (let day = Date.parse(`${first}T00:00Z`); day <= end && dates.length <= dates_max; day += day_ms) {
    if (weekdays.includes(new Date(day).getUTCDay())) dates.push(`${new Date(day).toISOString().slice(0, 10)}T${time}`);
  }
  return dates;
}
