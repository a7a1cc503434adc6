import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { ButtonLink } from '@/components/Button';
import { Page, PageHead } from '@/components/Page';
import { Balance, DashboardLink } from '@/features/ledger/Balance';
import { Books } from '@/features/ledger/Books';
import { OwnStatements } from '@/features/ledger/Statements';
import { Payouts } from '@/features/sales/Payouts';
import { SellerTotals } from '@/features/sales/SellerTotals';
import { useSeller } from '@/lib/seller';
import { useConfig } from '@/lib/session';
import { Permitted } from './Permitted';

export function SalesPage(): ReactNode {
  const { may } = useSeller();
  return (
    <Permitted to="sales">
      <Page title={t`Sales and payouts`}>
        <PageHead title={t`Sales and payouts`} lead={t`What you have sold, and what is left after fees and refunds.`}>
          <ButtonLink to="/office/orders">{t`Orders and refunds`}</ButtonLink>
        </PageHead>
        <Payouts whenActive={may('own') ? <DashboardLink /> : null} />
        {may('manage') && <Balance />}
        {may('manage') && <SellerTotals />}
        {may('manage') && <Months />}
      </Page>
    </Permitted>
  );
}

function Months(): ReactNode {
  const { connect } = useConfig();
  return (
    <>
      {!connect && <Books />}
      <OwnStatements />
    </>
  );
}
