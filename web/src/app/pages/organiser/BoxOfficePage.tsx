import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Loading } from '@/components/Loading';
import { Page, PageHead } from '@/components/Page';
import { CashReport } from '@/features/boxOffice/CashReport';
import { useInvoiceDetails } from '@/features/invoices/InvoiceDetails';
import { OwedSales } from '@/features/sales/OwedSales';
import { Reservations } from '@/features/sales/Reservations';
import { Selling } from './counter/Selling';
import { Permitted } from './Permitted';

export function BoxOfficePage(): ReactNode {
  return (
    <Permitted to="counter">
      <Page title={t`Box office`}>
        <PageHead title={t`Box office`} lead={t`Sell for cash or at your own card terminal, reserve tickets, and issue complimentary ones. This is not a certified till.`} />
        <Selling />
        <Reservations />
        <Takings />
        <OwedSales />
      </Page>
    </Permitted>
  );
}

function Takings(): ReactNode {
  const query = useInvoiceDetails();
  if (!query.data) return <Loading query={query} />;
  const timeZone = query.data.effectiveTimeZone ?? 'UTC';
  return <CashReport key={timeZone} timeZone={timeZone} />;
}
