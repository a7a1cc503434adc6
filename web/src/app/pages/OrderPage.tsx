import { lazy } from 'react';
import { Page } from '@/components/Page';
import { OrderView } from '@/features/orders/OrderView';
import { orderTexts } from '@/lib/orderTexts';
import { patiently } from '@/lib/patiently';
import { SignedIn } from './SignedIn';

const OrderTickets = lazy(async () => ({ default: (await patiently(() => import('@/features/admission/Passes'))).OrderTickets }));

export function OrderPage({ id }: { id: string }) {
  return (
    <SignedIn>
      <Page title={orderTexts.order.title}>
        <OrderView id={id} codes={(order, onLoaded) => <OrderTickets orderId={id} version={order.version} onLoaded={onLoaded} />} />
      </Page>
    </SignedIn>
  );
}
