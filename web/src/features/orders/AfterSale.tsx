// What happened to the money of a paid order.
import type { ReactNode } from 'react';
import { SaleStatus } from '@/components/SaleStatus';
import type { Order } from '@/lib/schema';
import { useSale } from './useSale';

export function AfterSale({ order }: { order: Order }): ReactNode {
  const sale = useSale(order);
  return sale && <SaleStatus isBuyer sale={sale} />;
}
