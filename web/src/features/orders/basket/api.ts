// What a basket asks of the server.
import { send } from '@/lib/api';
import type { GiftCardUse } from '@/lib/basket';
import { guestToken, keepGuestToken } from '@/lib/guest';
import { once } from '@/lib/intent';
import type { Sale, Schemas } from '@/lib/schema';
import { cardField } from '../api';

export type Quote = Schemas['BasketQuote'];

export interface Parts {
  orders: { id: string; token: string | undefined }[];
  giftCards: GiftCardUse[];
}

export const partsOf = (orderIds: string[], giftCards: GiftCardUse[]): Parts => ({
  orders: orderIds.map((id) => ({ id, token: guestToken(id) })),
  giftCards,
});

export async function quote(parts: Parts, signal?: AbortSignal): Promise<Quote> {
  const options = { body: parts, bearer: parts.orders[0]?.token, signal };
  return (await send<Quote>('POST', '/api/baskets/quotes', options)).data;
}

/** `due` is what the buyer has seen, and the server charges nothing else. */
export async function payBasket(
  parts: Parts,
  due: number,
  card?: string,
  termsVersion?: string,
): Promise<Sale> {
  const [first] = parts.orders;
  const body = { ...parts, due, ...(card ? cardField(card) : {}), termsVersion };
  const sale = await once<Sale>(`basket:${first?.id}`, '/api/baskets', body, {
    bearer: first?.token,
  });
  keepGuestToken(sale.orderId, first?.token);
  return sale;
}
