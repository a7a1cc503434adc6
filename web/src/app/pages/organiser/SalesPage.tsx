import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Page, PageHead } from '@/components/Page';
import { Balance, DashboardLink } from '@/features/ledger/Balance';
import { OwnStatements } from '@/features/ledger/Statements';
import { Payouts } from '@/features/sales/Payouts';
import { SellerSales } from '@/features/sales/SellerSales';
import { SignedIn } from '../SignedIn';

export function SalesPage(): ReactNode {
  return (
    <SignedIn>
      <Page title={t`Sales and payouts`}>
        <PageHead title={t`Sales and payouts`} lead={t`What you have sold, and what is left after fees and refunds.`} />
        <Payouts whenActive={<DashboardLink />} />
        <Balance />
        <SellerSales>
          <OwnStatements />
        </SellerSales>
      </Page>
    </SignedIn>
  );
}
