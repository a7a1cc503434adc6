// The organiser's table of orders, and the page of one order.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Page, PageHead } from '@/components/Page';
import { SignedIn } from '../../SignedIn';
import { AsOwner, Permitted } from '../Permitted';
import { useSellersDesk } from './desk';
import { OrderDetails } from './OrderDetails';
import { OrderTable } from './OrderTable';

export function OrdersPage(): ReactNode {
  const desk = useSellersDesk();
  return (
    <Permitted to="sales">
      <Page title={t`Orders`}>
        <PageHead title={t`Orders`} />
        <OrderTable desk={desk} />
      </Page>
    </Permitted>
  );
}

export function StaffOrderPage({ id }: { id: string }): ReactNode {
  const desk = useSellersDesk();
  return (
    <SignedIn>
      <OrderDetails key={id} desk={desk} orderId={id}>
        {(details, { name, sellerId }) => (
          <AsOwner id={sellerId} otherwise="/office/orders">
            <Page title={name}>
              <PageHead title={name} />
              {details}
            </Page>
          </AsOwner>
        )}
      </OrderDetails>
    </SignedIn>
  );
}
