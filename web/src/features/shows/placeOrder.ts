// Places an order for a show or a season, as the signed-in user or as a guest.
import { skipToken, useQuery } from '@tanstack/react-query';
import { send } from '@/lib/api';
import { guestToken, keepGuestToken } from '@/lib/guest';
import { once } from '@/lib/intent';
import { keys } from '@/lib/keys';
import type { Sale } from '@/lib/schema';
import { writeStored } from '@/lib/storage';
import { asVisitor, queuedVisitor } from '@/lib/visitor';
import { forgetGuestName, type Guest } from './guestName';
import { forgetCart } from './useCart';

/** What is being bought. A season has its own `path` for orders. */
export interface Product {
  id: string;
  path?: string;
}

/** Returns the order's ID. */
export async function orderAsUser(
  { id, path = '/api/orders' }: Product,
  order: object,
): Promise<string> {
  const placed = await once<{ id: string } | { orderId: string }>(`show:${id}`, path, order, {
    visitor: queuedVisitor(id),
  });
  forgetCart(id);
  return 'orderId' in placed ? placed.orderId : placed.id;
}

/** Returns the order's ID. */
export async function orderAsGuest(
  { id, path = '/api/guests/orders' }: Product,
  order: object,
  guest: Guest,
): Promise<string> {
  const { orderId, token } = await asVisitor((bearer) =>
    once<{ orderId: string; token: string }>(
      `show:${id}`,
      path,
      { ...order, ...guest },
      { bearer },
    ),
  );
  keepGuestToken(orderId, token);
  writeStored('local', `usher:ordered:${id}`, orderId);
  forgetCart(id);
  forgetGuestName();
  return orderId;
}

/** The guest who placed this order, so that they need not type their details again. */
export function useGuestOf(orderId: string | undefined): {
  guest: Guest | undefined;
  isLoading: boolean;
} {
  const bearer = orderId && guestToken(orderId);
  const { data, isLoading } = useQuery({
    queryKey: [...keys.order(orderId ?? ''), 'guest'],
    queryFn: bearer
      ? async ({ signal }) =>
          (await send<Sale>('GET', `/api/orders/${orderId}/payment`, { signal, bearer })).data
      : skipToken,
    staleTime: 0,
  });
  const { name, email } = data?.contact ?? {};
  return { guest: name && email ? { name, email } : undefined, isLoading };
}
