// The box office's requests about baskets.
import { send } from '@/lib/api';
import { once } from '@/lib/intent';
import type { Sale, Schemas } from '@/lib/schema';

export type Quote = Schemas['BasketQuote'];
export type BasketPayment = NonNullable<Schemas['BasketForm']['payment']>;

export interface Contents {
  orderIds: string[];
  codes: string[]; // of gift cards
}

const formOf = ({ orderIds, codes }: Contents, payment: BasketPayment): Schemas['BasketForm'] => ({
  orders: orderIds.map((id) => ({ id })),
  giftCards: codes.map((code) => ({ code })),
  payment,
});

/** Every kind of payment at the counter has the same quote. */
export async function quoteFor(
  contents: Contents,
  organisation: string | undefined,
): Promise<Quote> {
  const body = formOf(contents, 'cash');
  return (await send<Quote>('POST', '/api/baskets/quotes', { body, organisation })).data;
}

/** The server refuses it if `due` is no longer what the basket costs. */
export function payAtCounter(
  contents: Contents,
  payment: BasketPayment,
  due: number,
  organisation: string | undefined,
): Promise<Sale> {
  const body = { ...formOf(contents, payment), due };
  return once<Sale>('counter-basket', '/api/baskets', body, { organisation });
}
