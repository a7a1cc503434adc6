import { t } from '@lingui/core/macro';
import { Page, PageHead } from '@/components/Page';
import { MyOrders } from '@/features/orders/MyOrders';
import { SignedIn } from './SignedIn';

export function MyOrdersPage() {
  return (
    <SignedIn>
      <Page title={t`My orders`}>
        <PageHead title={t`My orders`} lead={t`Everything you have reserved, bought or let go.`} />
        <MyOrders />
      </Page>
    </SignedIn>
  );
}
