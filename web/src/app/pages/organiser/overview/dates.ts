// The seller's dates with their sales.
import { serverNow } from '@/lib/clock';
import { keys } from '@/lib/keys';
import { type Pages, type Schemas, useOwnPages } from '@/lib/office';
import { useConfig } from '@/lib/session';
import { localDay, ownZone } from '@/lib/zones';

export type SellerDate = Schemas['SellerDate'];

const dates_per_page = 15;
const poll_ms = 15_000;

export function useDates(filter: Record<string, string>): Pages<SellerDate> {
  const limit = String(Math.min(dates_per_page, useConfig().pageLimitMax));
  return useOwnPages<SellerDate>(
    keys.shows,
    `/api/seller/dates?${new URLSearchParams({ ...filter, limit })}`,
    poll_ms,
  );
}

export const fromToday = (): Record<string, string> => ({
  from: localDay(new Date(serverNow()), ownZone()),
  timeZone: ownZone(),
});

/** Whether it takes place on the venue's present day. */
export function isToday({ status, show }: SellerDate): boolean {
  const now = serverNow();
  const today = localDay(new Date(now), show.timeZone);
  const day = show.startsAt.slice(0, 10);
  return (
    status !== 'draft' &&
    status !== 'cancelled' &&
    (day === today || (day < today && Date.parse(show.endsAtUtc) > now))
  );
}
