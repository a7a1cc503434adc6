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

const nameFor = (showId: string) => `usher:cart:${showId}`;

export function forgetCart(showId: string): void {
  removeStored('session', nameFor(showId));
  removeStored('local', nameFor(showId));
}

/** Gives the cart to the tab that a mailed link opens. */
export const shareCart = (showId: string): void => writeStored('local', nameFor(showId), readStored('session', nameFor(showId)));

export function useCart(showId: string): [Cart, (change: Partial<Cart>) => void] {
  const [cart, setCart] = useState(() => readStored<Cart>('session', nameFor(showId)) ?? readStored<Cart>('local', nameFor(showId)) ?? { quantities: {}, seats: [], together: true });
  useEffect(() => writeStored('session', nameFor(showId), cart), [showId, cart]);
  return [cart, (change) => setCart((old) => ({ ...old, ...change }))];
}
