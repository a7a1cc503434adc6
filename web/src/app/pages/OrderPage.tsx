import { t } from '@lingui/core/macro';
import { lazy, type ReactNode, useState } from 'react';
import { Page } from '@/components/Page';
import { GuestOrder } from '@/features/orders/GuestOrder';
import { OrderView } from '@/features/orders/OrderView';
import { useSale } from '@/features/orders/useSale';
import { guestToken, keepGuestToken } from '@/lib/guest';
import { useLinkToken } from '@/lib/linkToken';
import { patiently } from '@/lib/patiently';
import type { Order, Pass } from '@/lib/schema';
import { SignedIn } from './SignedIn';

const OrderTickets = lazy(async () => ({ default: (await patiently(() => import('@/features/admission/Passes'))).OrderTickets }));

const replaced: Record<string, string | undefined> = {};

export function OrderPage({ id }: { id: string }) {
  const isLinked = useLinkToken('guest', (token) => {
    if (token !== guestToken()) replaced[id] = guestToken();
    keepGuestToken(id, token);
  });
  const [isGuest, setGuest] = useState(() => guestToken() !== undefined);
  const order = <OrderView id={id} codes={(paid, onLoaded) => <NamedTickets order={paid} onLoaded={onLoaded} />} />;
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

function NamedTickets({ order, onLoaded }: { order: Order; onLoaded: (passes: Pass[]) => void }): ReactNode {
  return <OrderTickets orderId={order.id} version={order.version} answers={useSale(order)?.answers} onLoaded={onLoaded} />;
}
