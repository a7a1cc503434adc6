// Names an order's buyer for staff. A buyer with an account may have only an e-mail address.
import type { ReactNode } from 'react';
import { keys } from '@/lib/keys';
import { type Schemas, useOwn } from '@/lib/office';

export function BuyerName({ orderId, known }: { orderId: string; known?: string }): ReactNode {
  const path = known ? undefined : `/api/orders/${orderId}/people`;
  const buyer = useOwn<Schemas['OrderPeople']>(keys.orders, path).data?.order.buyer;
  return <bdi>{[known, buyer?.name, buyer?.email].find(Boolean)}</bdi>;
}
