// Times of a show as the venue's clock has them, written as the reader's region writes them.
import { t } from '@lingui/core/macro';
import { locale } from './format';
import { isZone, localTime, ownZone } from './zones';

const formats = new Map<string, Intl.DateTimeFormat>(); // they are slow to make

/** `local` is read as it stands, whatever the browser knows about its zone. */
export function formatLocal(local: string, options: Intl.DateTimeFormatOptions): string {
  const key = JSON.stringify([locale(), options]);
  const format = formats.get(key) ?? new Intl.DateTimeFormat(locale(), { ...options, timeZone: 'UTC' });
  formats.set(key, format);
  return format.format(new Date(`${local.slice(0, 10)}T${local.slice(11, 16) || '00:00'}Z`));
}

const clock = { hour: 'numeric', minute: '2-digit' } as const;

export const timeOfDay = (local: string): string => formatLocal(local, clock);

/** Without the zone, for a list that names it once. */
export const wallClock = (local: string): string => formatLocal(local, { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric', ...clock });

/** Such as "Berlin time". It is empty for a reader whose clock shows the same at that time. */
export function zoneNote(local: string, zone: string): string {
  const near = new Date(`${local.slice(0, 16)}Z`);
  if (zone === ownZone() || (isZone(zone) && localTime(near, zone) === localTime(near, ownZone()))) return '';
  const city = /^(?!Etc\/).*\/(.*)$/.exec(zone)?.[1]?.replaceAll('_', ' ');
  return city ? t`${city} time` : zone;
}

export function venueTime(local: string, zone: string): string {
  const note = zoneNote(local, zone);
  return note ? `${wallClock(local)} (${note})` : wallClock(local);
}

/** A door time or an end. It has a date only if that differs from the date of the start. */
export const timeBeside = (local: string, start: string): string => (local.slice(0, 10) === start.slice(0, 10) ? timeOfDay(local) : wallClock(local));

/** For a response that has only the instant. */
export const instantAtVenue = (utc: string, zone: string): string => venueTime(localTime(new Date(utc), zone), isZone(zone) ? zone : 'UTC');

export interface Dated {
  startsAt: string;
  timeZone: string;
  venue: string;
}

/** The date and venue that stand beside a show's title. */
export const dateAndVenue = ({ startsAt, timeZone, venue }: Dated): string => [venueTime(startsAt, timeZone), venue].filter(Boolean).join(' · ');
