// The income and the tax of each month, and for a venue what Stripe has kept and paid out.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Section } from '@/components/Page';
import { Table } from '@/components/Table';
import { money } from '@/lib/format';
import type { Schemas } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import { usePolled } from './api';
import css from './ledger.module.css';
import { monthText } from './month';
import { Unavailable } from './Unavailable';

type Month = Schemas['BooksMonth'];
type Names = Partial<Record<Exclude<keyof Month, 'month'>, string>>;

const incomeNames = (months: Month[]): Names => ({
  income: t`Income`,
  tax: t`Tax`,
  online: t`Online`,
  boxOffice: t`Box office and transfers`,
  unpaid: t`Change in open invoices`,
  openInvoices: t`Open invoices at the end`,
  ...(months.some(({ giftCards }) => giftCards) ? { giftCards: t`Gift cards at the end` } : {}),
});
const gatewayNames = (months: Month[]): Names => ({
  gatewayFees: t`Stripe’s fees`,
  ...(months.some(({ foreign }) => foreign) ? { foreign: t`Other services’ money` } : {}),
  ...(months.some(({ unclassified }) => unclassified)
    ? { unclassified: t`Other changes at Stripe` }
    : {}),
  paidToBank: t`Paid to the bank`,
  atGateway: t`At Stripe at the end`,
});

export function Books(): ReactNode {
  const currency = useCurrency();
  const { data, failureReason } = usePolled<Schemas['Books']>('/api/seller/books');
  if (!data) return <Unavailable error={failureReason} />;
  const modes = (['live', 'test'] as const).filter((mode) => data[mode].length > 0);
  if (modes.length === 0) return null;
  const titles = { live: t`Real money`, test: t`Test money` };
  const table = (label: string, months: Month[], names: Names): ReactNode => (
    <Table
      label={label}
      head={[t`Month`, ...Object.values(names)]}
      rows={[...months]
        .reverse()
        .map((month) => [
          monthText(month.month),
          ...Object.keys(names).map((name) => money(month[name as keyof Names] ?? 0, currency)),
        ])}
    />
  );
  return (
    <Section title={t`Income by month`}>
      <p
        className={css.small}
      >{t`Income is sales less refunds and tax, and includes invoices that are not paid yet. Months are in the time zone ${{ zone: data.timeZone }}.`}</p>
      {modes.map((mode) => (
        <div key={mode} className={css.stack}>
          {modes.includes('test') && <h3>{titles[mode]}</h3>}
          {table(t`${{ mode: titles[mode] }}: income`, data[mode], incomeNames(data[mode]))}
          {data[mode].some(({ atGateway }) => atGateway !== undefined) &&
            table(t`${{ mode: titles[mode] }}: Stripe`, data[mode], gatewayNames(data[mode]))}
        </div>
      ))}
    </Section>
  );
}
