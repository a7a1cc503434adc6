// The unpaid orders of the customer at the counter. The tab keeps their list across reloads.
import { useState } from 'react';
import { useSeller } from '@/lib/seller';
import { useCurrentUser } from '@/lib/session';
import { readStored, writeStored } from '@/lib/storage';

export interface CounterBasket {
  orderIds: string[];
  add: (orderId: string) => void;
  remove: (orderIds: string[]) => void;
}

export function useCounterBasket(): CounterBasket {
  const name = `usher:counter-basket:${useCurrentUser()?.id ?? ''}:${useSeller().id}`;
  const stored = (): string[] => readStored<string[]>('session', name) ?? [];
  const [orderIds, setOrderIds] = useState(stored);
  // An answer can arrive after another change, so each change starts from the stored list.
  const keep = (next: string[]): void => {
    writeStored('session', name, next);
    setOrderIds(next);
  };
  return {
    orderIds,
    add: (orderId) => keep([...new Set([...stored(), orderId])]),
    remove: (gone) => keep(stored().filter((id) => !gone.includes(id))),
  };
}
