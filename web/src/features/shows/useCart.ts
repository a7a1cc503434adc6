// What a visitor has picked. It survives a reload and the detour to sign in.
import { useEffect, useState } from 'react';
import type { Address } from '@/components/AddressFields';
import type { Given } from '@/lib/answers';
import { readStored, removeStored, writeStored } from '@/lib/storage';
import type { ExtraChoice } from './extras';

export interface Cart {
  quantities: Record<number, number>; // by category number
  seats: { index: number; category: number }[];
  together: boolean;
  extras?: ExtraChoice;
  answers?: Given;
  later?: Address & { invoice: boolean }; // present if the buyer wants to pay later
}

const linked_parts_max = 201; // 100 seats, 100 quantities and a flag

const nameFor = (showId: string) => `usher:cart:${showId}`;

export function forgetCart(showId: string): void {
  removeStored('session', nameFor(showId));
  removeStored('local', nameFor(showId));
}

/** Gives the cart to the tab that a mailed link opens. */
export const shareCart = (showId: string): void => writeStored('local', nameFor(showId), readStored('session', nameFor(showId)));

/** The show's page with these tickets chosen. The fragment reaches no server. */
export function linkWith(showId: string, { quantities, seats, together }: Cart): string {
  const counts = Object.entries(quantities).map(([category, count]) => `${category}x${count}`);
  const parts = [...counts, ...seats.map(({ category, index }) => `${category}s${index}`), ...(together ? [] : ['apart'])];
  return `/shows/${showId}#cart=${parts.join('.')}`;
}

function linkedCart(): Cart | undefined {
  const parts = /^#cart=(.*)/.exec(window.location.hash)?.[1]?.split('.');
  if (!parts) return undefined;
  const cart: Cart = { quantities: {}, seats: [], together: !parts.includes('apart') };
  for (const part of new Set(parts.slice(0, linked_parts_max))) {
    const [, category, count, index] = (/^(\d{1,3})(?:x(\d{1,3})|s(\d{1,6}))$/.exec(part) ?? []).map(Number);
    if (category === undefined) continue;
    if (count) cart.quantities[category] = count;
    else if (index !== undefined && index >= 0) cart.seats.push({ category, index });
  }
  return cart;
}

export function useCart(showId: string): [Cart, (change: Partial<Cart>) => void] {
  const [cart, setCart] = useState(() => linkedCart() ?? readStored<Cart>('session', nameFor(showId)) ?? readStored<Cart>('local', nameFor(showId)) ?? { quantities: {}, seats: [], together: true });
  useEffect(() => {
    writeStored('session', nameFor(showId), cart);
    // A reload would otherwise undo later changes.
    if (linkedCart()) window.history.replaceState(window.history.state, '', window.location.pathname + window.location.search);
  }, [showId, cart]);
  return [cart, (change) => setCart((old) => ({ ...old, ...change }))];
}
