// The organiser's table of orders, and the page of one order.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Loading } from '@/components/Loading';
import { Page, PageHead } from '@/components/Page';
import { SignedIn } from '../../SignedIn';
import { AsOwner, Permitted } from '../Permitted';
import { useSellersDesk } from './desk';
import { OrderDetails, usePeople } from './OrderDetails';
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
  return (
    <SignedIn>
      <OneOrder id={id} />
    </SignedIn>
  );
}

function OneOrder({ id }: { id: string }): ReactNode {
  const desk = useSellersDesk();
  const query = usePeople(desk, id);
  if (!query.data) return <Loading query={query} />;
  const title = t`Order ${{ id: query.data.order.orderNumber }}`;
  return (
    <AsOwner id={query.data.sellerId} otherwise="/office/orders">
      <Page title={title}>
        <PageHead title={title} />
        <OrderDetails desk={desk} people={query.data} />
      </Page>
    </AsOwner>
  );
}
