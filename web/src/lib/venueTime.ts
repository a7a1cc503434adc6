// Times of a show as the venue's clock has them. In English the format is the server's, so that the page
// agrees with mail, PDFs and error messages: "Fri 14 Jun 2047, 19:30 (Asia/Kolkata)".
import { i18n } from '@lingui/core';
import { t } from '@lingui/core/macro';

/** Without the zone, for a list that names it once. */
export function wallClock(local: string): string {
  const format = new Intl.DateTimeFormat(i18n.locale, { weekday: 'short', day: '2-digit', month: 'short', year: 'numeric', timeZone: 'UTC' });
  const parts = format.formatToParts(new Date(`${local.slice(0, 10)}T00:00Z`));
  const { weekday = '', day = '', month = '', year = '' } = Object.fromEntries(parts.map(({ type, value }) => [type, value]));
  const time = local.slice(11, 16);
  return t`${weekday} ${day} ${month} ${year}, ${time}`;
}

/** A local time from the server as it stands, whatever the browser knows about that zone. */
export const venueTime = (local: string, zone: string): string => `${wallClock(local)} (${zone})`;

/** A door time or an end. It has a date only if that differs from the date of the start. */
export const timeBeside = (local: string, start: string): string => (local.slice(0, 10) === start.slice(0, 10) ? local.slice(11, 16) : wallClock(local));

/** For a response that has only the instant. */
export function instantAtVenue(utc: string, timeZone: string): string {
  try {
    const format = new Intl.DateTimeFormat('en', { timeZone, year: 'numeric', month: '2-digit', day: '2-digit', hour: '2-digit', minute: '2-digit', hourCycle: 'h23' });
    const { year, month, day, hour, minute } = Object.fromEntries(format.formatToParts(new Date(utc)).map(({ type, value }) => [type, value]));
    return venueTime(`${year}-${month}-${day}T${hour}:${minute}`, timeZone);
  } catch {
    return venueTime(utc, 'UTC'); // the browser does not know the zone
  }
}

export interface Dated {
  startsAt: string;
  timeZone: string;
  venue: string;
}

/** The date and venue that stand beside a show's title. */
export const dateAndVenue = ({ startsAt, timeZone, venue }: Dated): string => [venueTime(startsAt, timeZone), venue].filter(Boolean).join(' · ');
