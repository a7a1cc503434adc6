// Sellers and the operator use the same table and page for orders. A desk says who is asking.
import { t } from '@lingui/core/macro';
import { queryOptions, type UseQueryOptions } from '@tanstack/react-query';
import type { BadgeTone } from '@/components/Badge';
import { type Options, send } from '@/lib/api';
import { keys } from '@/lib/keys';
import type { Schemas } from '@/lib/schema';
import { useSeller } from '@/lib/seller';

// The schema also describes an older release's responses, which lack these two fields.
export type Found = Schemas['FoundOrder'] &
  Required<Pick<Schemas['FoundOrder'], 'orderNumber' | 'standing'>>;
export type People = Omit<Schemas['OrderPeople'], 'order'> & { order: Found };
export type Standing = Schemas['OrderStanding'];

export interface Desk {
  api: '/api/seller/orders' | '/api/admin/orders';
  options: Options;
  /** The address of the table. Its filters follow as further parameters. */
  table: (filter?: Record<string, string>) => string;
  page: (orderId: string) => string;
  /** The reason enters the audit log. */
  operator?: { token: string; reason: string; setReason: (reason: string) => void };
}

export function useSellersDesk(): Desk {
  const { organisation } = useSeller();
  return {
    api: '/api/seller/orders',
    options: { own: true, fresh: true, organisation },
    table: (filter = {}) => `/office/orders?${new URLSearchParams(filter)}`.replace(/\?$/, ''),
    page: (orderId) => `/office/orders/${orderId}`,
  };
}

export interface Search {
  text: string;
  showId?: string;
  reason?: string;
}

export const found_max = 50;

export const searchQuery = (
  { api, options }: Desk,
  search: Search,
): UseQueryOptions<Found[], Error, Found[], unknown[]> =>
  queryOptions({
    queryKey: [...keys.orders, 'search', api, options.organisation, search] as unknown[],
    queryFn: async ({ signal }) =>
      (await send<Found[]>('POST', `${api}/search`, { ...options, body: search, signal })).data,
    // Each of the operator's searches enters the audit log, so none is repeated unasked.
    staleTime: Infinity,
    retry: false,
  });

export const standingNames = (): Record<Standing, string> => ({
  paid: t`Paid`,
  partly_refunded: t`Partly refunded`,
  refunded: t`Refunded`,
  refund_due: t`Refund due`,
  disputed: t`Disputed`,
  charged_back: t`Charged back`,
  no_tickets: t`No tickets left`,
  unpaid: t`Not paid`,
  cancelled: t`Cancelled`,
});

const tones: Partial<Record<Standing, BadgeTone>> = {
  paid: 'good',
  unpaid: 'wait',
  refund_due: 'wait',
  disputed: 'bad',
  charged_back: 'bad',
};

export const toneOf = (standing: Standing): BadgeTone => tones[standing] ?? 'plain';
