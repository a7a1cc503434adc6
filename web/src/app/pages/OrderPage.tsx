import { t } from '@lingui/core/macro';
import { lazy } from 'react';
import { Page } from '@/components/Page';
import { OrderView } from '@/features/orders/OrderView';
import { patiently } from '@/lib/patiently';
import { SignedIn } from './SignedIn';

const OrderTickets = lazy(async () => ({ default: (await patiently(() => import('@/features/admission/Passes'))).OrderTickets }));

export function OrderPage({ id }: { id: string }) {
  return (
    <SignedIn>
      <Page title={t`Order`}>
        <OrderView id={id} codes={(order, onLoaded) => <OrderTickets orderId={id} version={order.version} onLoaded={onLoaded} />} />
      </Page>
    </SignedIn>
  );
}
