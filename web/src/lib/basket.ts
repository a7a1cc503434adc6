// The orders that a buyer has put aside to pay at once. Only this browser knows the list.
import { useMemo, useSyncExternalStore } from 'react';
import { serverNow } from './clock';
import { day_ms } from './format';
import type { Order } from './schema';
import { useCurrentUser } from './session';
import { readStored, removeStored, writeStored } from './storage';

export interface BasketEntry {
  id: string;
  sellerId: string;
  userId: string | null; // null for a guest's order
  until: string;
  state: 'open' | 'paid' | 'ended';
}

export interface GiftCardUse {
  code: string;
  amount?: number; // the most that is taken from it
}

const storage_name = 'usher:basket';
const changed = 'usher:basket-changed';

// An order stays for a day after its deadline, so that the buyer learns what became of it.
const entries = (): BasketEntry[] =>
  (readStored<BasketEntry[]>('local', storage_name) ?? []).filter(
    ({ until }) => Date.parse(until) > serverNow() - day_ms,
  );

function keep(all: BasketEntry[]): void {
  writeStored('local', storage_name, all);
  window.dispatchEvent(new Event(changed));
}

export const isOpen = ({ state, until }: BasketEntry): boolean =>
  state === 'open' && Date.parse(until) > serverNow();

/** A payment covers the orders of one seller and one buyer. */
export const arePaidTogether = (
  a: Pick<BasketEntry, 'sellerId' | 'userId'>,
  b: Pick<BasketEntry, 'sellerId' | 'userId'>,
): boolean => a.sellerId === b.sellerId && a.userId === b.userId;

/** What was paid is forgotten. So is everything else, unless the buyer is still shopping. */
export function addToBasket(entry: Omit<BasketEntry, 'state'>): void {
  const others = entries().filter(({ id, state }) => id !== entry.id && state !== 'paid');
  keep([...(others.some(isOpen) ? others : []), { ...entry, state: 'open' }]);
}

export function removeFromBasket(orderId: string): void {
  keepGiftCards(orderId, []);
  keep(entries().filter(({ id }) => id !== orderId));
}

const cardsName = (orderId: string): string => `usher:gift-cards:${orderId}`;

/** The gift cards that were applied to the payment which begins with this order. Only the tab knows them. */
export const appliedGiftCards = (orderId: string): GiftCardUse[] =>
  readStored<GiftCardUse[]>('session', cardsName(orderId)) ?? [];

export function keepGiftCards(orderId: string, giftCards: GiftCardUse[]): void {
  if (giftCards.length > 0) writeStored('session', cardsName(orderId), giftCards);
  else removeStored('session', cardsName(orderId));
}

/** Brings the order's entry up to date, if it has one, and forgets the gift cards of an order that has ended. */
export function noteInBasket({ id, status, expiresAt: until }: Order): void {
  const state = status === 'complete' ? 'paid' : status === 'cancelled' ? 'ended' : 'open';
  if (state !== 'open') keepGiftCards(id, []);
  const all = entries();
  if (all.some((each) => each.id === id && (each.state !== state || each.until !== until)))
    keep(all.map((each) => (each.id === id ? { ...each, state, until } : each)));
}

function subscribe(listener: () => void): () => void {
  window.addEventListener('storage', listener);
  window.addEventListener(changed, listener);
  return () => {
    window.removeEventListener('storage', listener);
    window.removeEventListener(changed, listener);
  };
}

/** The entries of guests and of the signed-in user, oldest first. */
export function useBasket(): BasketEntry[] {
  const text = useSyncExternalStore(subscribe, () => JSON.stringify(entries()));
  const own = useCurrentUser()?.id;
  return useMemo(
    () => (JSON.parse(text) as BasketEntry[]).filter(({ userId }) => !userId || userId === own),
    [text, own],
  );
}
