// Times of a show as the venue's clock has them.
import { formatDateTime, language } from './format';

const day_and_time = { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric', hour: 'numeric', minute: '2-digit' } as const;
const wallClock = new Intl.DateTimeFormat(language, { ...day_and_time, timeZone: 'UTC' });
const timeOfDay = new Intl.DateTimeFormat(language, { timeStyle: 'short', timeZone: 'UTC' });
const asUtc = (local: string): Date => new Date(`${local.slice(0, 16)}Z`);

/** A local time from the server as it stands, whatever the browser knows about that zone. */
export const venueTime = (local: string, zone: string): string => `${wallClock.format(asUtc(local))} (${zone})`;

/** A door time or an end. It has a date only if that differs from the date of the start. */
export const timeBeside = (local: string, start: string): string => (local.slice(0, 10) === start.slice(0, 10) ? timeOfDay : wallClock).format(asUtc(local));

/** For a response that has only the instant. */
export function instantAtVenue(utc: string, zone: string): string {
  try {
    return `${new Date(utc).toLocaleString(language, { ...day_and_time, timeZone: zone })} (${zone})`;
  } catch {
    return formatDateTime(new Date(utc)); // the browser does not know the zone
  }
}

export interface Dated {
  startsAt: string;
  timeZone: string;
  venue: string;
}

export const dateAndVenue = ({ startsAt, timeZone, venue }: Dated): string => `${venueTime(startsAt, timeZone)} · ${venue}`;
