// What happened to the money of a paid order.
import { t } from '@lingui/core/macro';
import { lazy, type ReactNode, Suspense } from 'react';
import { SaleStatus } from '@/components/SaleStatus';
import { patiently } from '@/lib/patiently';
import { Link } from '@/lib/router';
import type { Order } from '@/lib/schema';
import { useSale } from './useSale';

const Invoices = lazy(async () => ({ default: (await patiently(() => import('./Invoices'))).Invoices }));
const BillingAddress = lazy(async () => ({ default: (await patiently(() => import('./BillingAddress'))).BillingAddress }));
const SaleAnswers = lazy(async () => ({ default: (await patiently(() => import('@/components/SaleAnswers'))).SaleAnswers }));

export function AfterSale({ order }: { order: Order }): ReactNode {
  const sale = useSale(order);
  if (!sale) return null;
  return (
    <>
      <SaleStatus isBuyer sale={sale} />
      {sale.terms && <Link to={`/terms?version=${sale.terms.version}`}>{t`The terms of this order`}</Link>}
      <Suspense fallback={null}>{(sale.invoicePending || Boolean(sale.invoices?.length)) && <Invoices sale={sale} />}</Suspense>
      <Suspense fallback={null}>{sale.invoices && order.status === 'complete' && !order.showCancelled && <BillingAddress order={order} />}</Suspense>
      <Suspense fallback={null}>{order.status === 'complete' && sale.showId && !order.showCancelled && <SaleAnswers sale={sale} showId={sale.showId} mayChange />}</Suspense>
    </>
  );
}
