import { useQuery, type UseQueryResult } from '@tanstack/react-query';
import { send } from './api';
import type { Schemas } from './schema';

type Quote = Schemas['ReturnQuote'];

/** What a return would bring. Its key is not below the orders', because it would be refused after the return. */
export function useReturnQuote(
  orderId: string,
  form: Schemas['ReturnForm'],
): UseQueryResult<Quote> {
  const path = `/api/orders/${orderId}/returns/quotes`;
  return useQuery({
    queryKey: ['return quote', orderId, form],
    queryFn: async ({ signal }) => (await send<Quote>('POST', path, { body: form, signal })).data,
    gcTime: 0,
  });
}
