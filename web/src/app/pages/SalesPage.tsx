import type { ReactNode } from 'react';
import { Page, PageHead } from '@/components/Page';
import { Payouts } from '@/features/sales/Payouts';
import { SellerSales } from '@/features/sales/SellerSales';
import { payoutTexts } from '@/lib/payoutTexts';
import { SignedIn } from './SignedIn';

export function SalesPage(): ReactNode {
  return (
    <SignedIn>
      <Page title={payoutTexts.title}>
        <PageHead title={payoutTexts.title} lead={payoutTexts.lead} />
        <Payouts />
        <SellerSales />
      </Page>
    </SignedIn>
  );
}
