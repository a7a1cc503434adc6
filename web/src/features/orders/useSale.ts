import { useQuery } from '@tanstack/react-query';
import { send } from '@/lib/api';
import { keys } from '@/lib/keys';
import type { Order, Sale } from '@/lib/schema';

const invoice_poll_ms = 1_000;
const invoice_polls_max = 20; // a later invoice comes with the order's next version

/** The payment of the buyer's own order. It is read again whenever the order's version changes. */
export function useSale({ id, version }: Order): Sale | undefined {
  return useQuery({
    queryKey: [...keys.order(id), 'payment', version],
    queryFn: async ({ signal }) => (await send<Sale>('GET', `/api/orders/${id}/payment`, { signal, fresh: true, own: true })).data,
    placeholderData: (previous) => previous,
    refetchInterval: ({ state }) => state.data?.invoicePending === true && state.dataUpdateCount < invoice_polls_max && invoice_poll_ms,
  }).data;
}
