import { useQuery } from '@tanstack/react-query';
import { send } from '@/lib/api';
import { keys } from '@/lib/keys';
import type { Order, Sale } from '@/lib/schema';

/** The payment of the buyer's own order. It is read again whenever the order's version changes. */
export function useSale({ id, version }: Order): Sale | undefined {
  return useQuery({
    queryKey: [...keys.order(id), 'payment', version],
    queryFn: async ({ signal }) => (await send<Sale>('GET', `/api/orders/${id}/payment`, { signal, fresh: true, own: true })).data,
    placeholderData: (previous) => previous,
  }).data;
}
