import { t } from '@lingui/core/macro';
import { lazy, useState } from 'react';
import { Page } from '@/components/Page';
import { OrderView } from '@/features/orders/OrderView';
import { guestToken, keepGuestToken } from '@/lib/guest';
import { useLinkToken } from '@/lib/linkToken';
import { patiently } from '@/lib/patiently';
import { SignedIn } from './SignedIn';

const OrderTickets = lazy(async () => ({ default: (await patiently(() => import('@/features/admission/Passes'))).OrderTickets }));
const GuestOrder = lazy(async () => ({ default: (await patiently(() => import('@/features/orders/GuestOrder'))).GuestOrder }));

export function OrderPage({ id }: { id: string }) {
  useLinkToken('guest', (token) => keepGuestToken(id, token));
  const [isGuest, setGuest] = useState(() => guestToken() !== undefined);
  const order = <OrderView id={id} codes={({ version }, onLoaded) => <OrderTickets orderId={id} version={version} onLoaded={onLoaded} />} />;
  return isGuest ? (
    <Page title={t`Order`}>
      <GuestOrder id={id} setGuest={setGuest}>
        {order}
      </GuestOrder>
    </Page>
  ) : (
    <SignedIn>
      <Page title={t`Order`}>{order}</Page>
    </SignedIn>
  );
}
