import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Page, PageHead } from '@/components/Page';
import { CodeList, NewCode } from '@/features/codes/Codes';
import { Permitted } from './Permitted';

export function CodesPage(): ReactNode {
  return (
    <Permitted to="edit">
      <Page title={t`Promo codes`}>
        <PageHead title={t`Promo codes`} lead={t`A promo code gives a discount, opens a hidden category, or lets buyers order before the sale opens.`} />
        <NewCode />
        <CodeList />
      </Page>
    </Permitted>
  );
}
