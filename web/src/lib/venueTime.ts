// Times of a show as the venue's clock has them. The format is the server's, so that the page agrees
// with mail, PDFs and error messages: "Fri 14 Jun 2047, 19:30 (Asia/Kolkata)".
const wallClock = (local: string): string => new Date(`${local.slice(0, 16)}Z`).toUTCString().replace(/, (.+) (\d\d:\d\d):.*/, ' $1, $2');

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

export const dateAndVenue = ({ startsAt, timeZone, venue }: Dated): string => [venueTime(startsAt, timeZone), venue].filter(Boolean).join(' · ');
