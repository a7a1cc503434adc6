// What happened to the money of a paid order.
import { lazy, type ReactNode, Suspense } from 'react';
import { SaleStatus } from '@/components/SaleStatus';
import { patiently } from '@/lib/patiently';
import type { Order } from '@/lib/schema';
import { useSale } from './useSale';

const Invoices = lazy(async () => ({ default: (await patiently(() => import('./Invoices'))).Invoices }));

export function AfterSale({ order }: { order: Order }): ReactNode {
  const sale = useSale(order);
  if (!sale) return null;
  return (
    <>
      <SaleStatus isBuyer sale={sale} />
      <Suspense fallback={null}>{(sale.invoicePending || Boolean(sale.invoices?.length)) && <Invoices sale={sale} />}</Suspense>
    </>
  );
}
