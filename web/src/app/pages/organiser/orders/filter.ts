// The filters of the table of orders. They are in the address, so a filtered table can be linked.
import { useQuery } from '@tanstack/react-query';
import { send } from '@/lib/api';
import { keys } from '@/lib/keys';
import { useSellerZone } from '@/lib/sellerZone';
import { localDay } from '@/lib/zones';
import type { Desk, Found } from './desk';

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
  return new URLSearchParams(
    withoutEmpty({ organisationId: seller, showId: show, ...rest, limit: String(limit) }),
  );
}

/** The zone in which the server counts the filter's days. It is read only for a search by days. */
export function useFilterZone(desk: Desk, { seller, from, to }: Filter, isSearch: boolean): string {
  const isNeeded = isSearch && Boolean(from ?? to);
  const own = useSellerZone(isNeeded && !desk.operator);
  const path = seller ? `/api/admin/accounts/${seller}/statements` : '/api/admin/ledger';
  const { data } = useQuery({
    queryKey: [...keys.orders, 'zone', path],
    queryFn: async ({ signal }) =>
      (await send<{ timeZone?: string }>('GET', path, { ...desk.options, signal })).data,
    enabled: isNeeded && Boolean(desk.operator),
  });
  return (desk.operator ? data?.timeZone : own) ?? 'UTC';
}

/** A search takes only the show, so the page applies the other filters to its results. */
export function accepts(
  { standing, channel, from, to }: Filter,
  order: Found,
  zone: string,
): boolean {
  const day = localDay(new Date(order.createdAt), zone);
  const soldBy = order.boxOffice ? 'box_office' : 'online';
  return (
    (standing ?? order.standing) === order.standing &&
    (channel ?? soldBy) === soldBy &&
    day >= (from ?? day) &&
    day <= (to ?? day)
  );
}
