import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Page, PageHead } from '@/components/Page';
import { BasketView } from '@/features/orders/basket/BasketView';

export function BasketPage(): ReactNode {
  return (
    <Page title={t`Your basket`}>
      <PageHead title={t`Your basket`} />
      <BasketView />
    </Page>
  );
}
