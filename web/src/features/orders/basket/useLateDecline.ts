// A basket that fails after its challenge only reopens its orders, so the reason is read from the
// basket. Its ID is kept in the tab, because the challenge may leave for the bank's page.
import { useState } from 'react';
import type { Order } from '@/lib/schema';
import { readStored, removeStored, writeStored } from '@/lib/storage';
import type { Declined } from '../DeclineNotice';
import { useBasketSale } from '../useSale';

interface LateDecline {
  declined: Declined | null;
  watch: (basketId: string) => void;
  forget: () => void;
}

export function useLateDecline(first: Order): LateDecline {
  const name = `usher:attempt:${first.id}`;
  const [basketId, setBasketId] = useState(() => readStored<string>('session', name) ?? undefined);
  const payment = useBasketSale(basketId, first)?.payment;
  return {
    declined:
      payment?.status === 'declined' && payment.reason
        ? { reason: payment.reason, code: payment.code }
        : null,
    watch: (id) => {
      writeStored('session', name, id);
      setBasketId(id);
    },
    forget: () => {
      removeStored('session', name);
      setBasketId(undefined);
    },
  };
}
