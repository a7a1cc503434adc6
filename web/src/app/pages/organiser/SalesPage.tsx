import type { ReactNode } from 'react';
import { Page, PageHead } from '@/components/Page';
import { Balance, DashboardLink } from '@/features/ledger/Balance';
import { OwnStatements } from '@/features/ledger/Statements';
import { Payouts } from '@/features/sales/Payouts';
import { SellerSales } from '@/features/sales/SellerSales';
import { payoutTexts } from '@/lib/payoutTexts';
import { SignedIn } from '../SignedIn';

export function SalesPage(): ReactNode {
  return (
    <SignedIn>
      <Page title={payoutTexts.title}>
        <PageHead title={payoutTexts.title} lead={payoutTexts.lead} />
        <Payouts whenActive={<DashboardLink />} />
        <Balance />
        <SellerSales>
          <OwnStatements />
        </SellerSales>
      </Page>
    </SignedIn>
  );
}
