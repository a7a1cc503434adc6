import { t } from '@lingui/core/macro';
import { useQuery } from '@tanstack/react-query';
import { lazy, type ReactNode, useState } from 'react';
import { Page } from '@/components/Page';
import { orderQuery } from '@/features/orders/api';
import { GuestOrder } from '@/features/orders/GuestOrder';
import { OrderView } from '@/features/orders/OrderView';
import { isBasket } from '@/features/orders/summary';
import { useSale } from '@/features/orders/useSale';
import { guestToken, keepGuestToken } from '@/lib/guest';
import { useLinkToken } from '@/lib/linkToken';
import { patiently } from '@/lib/patiently';
import type { Order, Pass } from '@/lib/schema';
import { SignedIn } from './SignedIn';

const OrderTickets = lazy(async () => ({ default: (await patiently(() => import('@/features/admission/Passes'))).OrderTickets }));
const GiftCardOrder = lazy(async () => ({ default: (await patiently(() => import('./GiftCardOrder'))).GiftCardOrder }));
const BasketOrder = lazy(async () => ({ default: (await patiently(() => import('@/features/orders/basket/BasketOrder'))).BasketOrder }));

const replaced: Record<string, string | undefined> = {};

export function OrderPage({ id }: { id: string }) {
  const isLinked = useLinkToken('guest', (token) => {
    if (token !== guestToken()) replaced[id] = guestToken();
    keepGuestToken(id, token);
  });
  const [isGuest, setGuest] = useState(() => guestToken() !== undefined);
  const order = <Content id={id} />;
  return isGuest ? (
    <Page title={t`Order`}>
      <GuestOrder id={id} isLinked={isLinked} kept={replaced[id]} setGuest={setGuest}>
        {order}
      </GuestOrder>
    </Page>
  ) : (
    <SignedIn>
      <Page title={t`Order`}>{order}</Page>
    </SignedIn>
  );
}

function Content({ id }: { id: string }): ReactNode {
  const order = useQuery(orderQuery(id)).data;
  if (order && isBasket(order)) return <BasketOrder order={order} />;
  return order?.giftCard ? <GiftCardOrder order={order} /> : <OrderView id={id} codes={(paid, onLoaded) => <NamedTickets order={paid} onLoaded={onLoaded} />} />;
}

function NamedTickets({ order, onLoaded }: { order: Order; onLoaded: (passes: Pass[]) => void }): ReactNode {
  return <OrderTickets orderId={order.id} version={order.version} answers={useSale(order)?.answers} onLoaded={onLoaded} />;
}
