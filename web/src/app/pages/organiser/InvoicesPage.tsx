import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Loading } from '@/components/Loading';
import { Page, PageHead } from '@/components/Page';
import { BankAccount } from '@/features/invoices/BankAccount';
import { InvoiceDetails, useInvoiceDetails } from '@/features/invoices/InvoiceDetails';
import { Reports } from '@/features/invoices/Reports';
import { Permitted } from './Permitted';

export function InvoicesPage(): ReactNode {
  return (
    <Permitted to="manage">
      <Page title={t`Invoices`}>
        <PageHead title={t`Invoices`} lead={t`Each sale of a show with a tax rate gets an invoice, and each refund gets a credit note.`} />
        <Content />
      </Page>
    </Permitted>
  );
}

function Content(): ReactNode {
  const query = useInvoiceDetails();
  const details = query.data;
  if (!details) return <Loading query={query} />;
  const timeZone = details.effectiveTimeZone ?? 'UTC';
  return (
    <>
      {details.name && <Reports key={timeZone} timeZone={timeZone} />}
      <InvoiceDetails details={details} />
      {details.name && <BankAccount />}
    </>
  );
}
