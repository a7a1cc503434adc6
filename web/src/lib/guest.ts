// The private links of orders that were placed without an account. A link's token is in its fragment, which no request carries.
import { readStored, removeStored, writeStored } from './storage';

const storageName = (orderId = /^\/orders\/(\w+)/.exec(window.location.pathname)?.[1]): string => `usher:guest:${orderId}`;

/** By default, of the order whose page is open. */
export const guestToken = (orderId?: string): string | undefined => readStored<string>('local', storageName(orderId)) ?? undefined;

export function keepGuestToken(orderId: string, token: string | undefined): void {
  if (token) writeStored('local', storageName(orderId), token);
  else removeStored('local', storageName(orderId));
}
