// The filters of the table of orders. They are in the address, so a filtered table can be linked.
import { localDay, ownZone } from '@/lib/zones';
import type { Found } from './desk';

const names = ['seller', 'show', 'standing', 'channel', 'from', 'to'] as const;

export type Filter = Partial<Record<(typeof names)[number], string>>;

const withoutEmpty = (values: Record<string, string | null | undefined>): Record<string, string> =>
  Object.fromEntries(
    Object.entries(values).flatMap(([name, value]) => (value ? [[name, value]] : [])),
  );

export const filterIn = (search: URLSearchParams): Filter =>
  withoutEmpty(Object.fromEntries(names.map((name) => [name, search.get(name)])));

export const changed = (filter: Filter, change: Filter): Record<string, string> =>
  withoutEmpty({ ...filter, ...change });

export function parametersOf({ seller, show, ...rest }: Filter, limit: number): URLSearchParams {
  const timeZone = (rest.from ?? rest.to) && ownZone();
  return new URLSearchParams(
    withoutEmpty({ organisationId: seller, showId: show, ...rest, timeZone, limit: String(limit) }),
  );
}

/** A search takes only the show, so the page applies the other filters to its results. */
export function accepts({ standing, channel, from, to }: Filter, order: Found): boolean {
  const day = localDay(new Date(order.createdAt), ownZone());
  const soldBy = order.boxOffice ? 'box_office' : 'online';
  return (
    (standing ?? order.standing) === order.standing &&
    (channel ?? soldBy) === soldBy &&
    day >= (from ?? day) &&
    day <= (to ?? day)
  );
}
