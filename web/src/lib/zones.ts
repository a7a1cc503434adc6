// Days and times in a named time zone, as date and time fields hold them.
import { locale } from './format';

export const ownZone = (): string => Intl.DateTimeFormat().resolvedOptions().timeZone;

const formats = new Map<string, Intl.DateTimeFormat>(); // by zone; they are slow to make

function formatIn(timeZone: string): Intl.DateTimeFormat {
  const format = formats.get(timeZone) ?? new Intl.DateTimeFormat('en', { timeZone, year: 'numeric', month: '2-digit', day: '2-digit', hour: '2-digit', minute: '2-digit', hourCycle: 'h23' });
  formats.set(timeZone, format);
  return format;
}

export function isZone(timeZone: string): boolean {
  try {
    return Boolean(formatIn(timeZone));
  } catch {
    return false;
  }
}

/** Such as "2047-06-14T19:30". It is in UTC if the browser does not know the zone. */
export function localTime(at: Date, zone: string): string {
  const format = formatIn(isZone(zone) ? zone : 'UTC');
  const { year, month, day, hour, minute } = Object.fromEntries(format.formatToParts(at).map(({ type, value }) => [type, value]));
  return `${year}-${month}-${day}T${hour}:${minute}`;
}

export const localDay = (at: Date, zone: string): string => localTime(at, zone).slice(0, 10);

/** The first and the last day of the month that `day` is in. */
export function monthOf(day: string): { from: string; to: string } {
  const last = new Date(Date.UTC(Number(day.slice(0, 4)), Number(day.slice(5, 7)), 0));
  return { from: `${day.slice(0, 8)}01`, to: last.toISOString().slice(0, 10) };
}

/** "2047-06-14" becomes "Jun 14, 2047". */
export const dayText = (day: string): string => new Date(`${day}T00:00Z`).toLocaleDateString(locale(), { dateStyle: 'medium', timeZone: 'UTC' });
