// The signed-in seller's totals and sales. Test payments have totals of their own.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Button } from '@/components/Button';
import { Empty, LoadFailure, Section, TicketSkeletons } from '@/components/Page';
import type { Sale, SellerTotals } from '@/lib/schema';
import { useSeller } from '@/lib/seller';
import { useConfig, useCurrency } from '@/lib/session';
import { Amounts } from './Amounts';
import { rowsOf, useSales, useTotals } from './api';
import { SaleCard } from './SaleCard';

const sales_per_page = 20;

/** `children` stand between the totals and the list. */
export function SellerSales({ children }: { children?: ReactNode }): ReactNode {
  const list = useSales(Math.min(sales_per_page, useConfig().pageLimitMax));
  const { may } = useSeller();
  const sales = rowsOf(list.data);
  if (!list.data) return list.failureReason ? <LoadFailure error={list.failureReason} retry={() => void list.refetch()} /> : <TicketSkeletons count={1} />;
  if (sales.length === 0 && !list.hasNextPage) return <Empty title={t`No sales yet`}>{t`A sale appears here when its buyer has paid.`}</Empty>;
  return (
    <>
      {may('manage') && <Totals shown={sales} />}
      {children}
      <Section title={t`Orders`}>
        {sales.map((sale) => (
          <SaleCard key={sale.orderId} sale={sale} />
        ))}
        {list.hasNextPage && (
          <Button busy={list.isFetchingNextPage} onClick={() => void list.fetchNextPage()}>
            {t`Show more`}
          </Button>
        )}
      </Section>
    </>
  );
}

/** What resales have covered of chargebacks is in the net amount, but has no total of its own. */
function coverIn({ sales, fees, refunds, disputes, owed, net }: SellerTotals['live'], decimals: number): number {
  return Number((net + fees + refunds + disputes + owed - sales).toFixed(decimals));
}

function Totals({ shown }: { shown: Sale[] }): ReactNode {
  const { decimals } = useCurrency();
  const { data: totals, failureReason, refetch } = useTotals(shown);
  if (!totals) return failureReason && <LoadFailure error={failureReason} retry={() => void refetch()} />;
  const modes = (['live', 'test'] as const).filter((mode) => totals[mode].count > 0);
  return modes.map((mode) => (
    <Section key={mode} title={mode === 'live' ? t`Totals` : t`Test totals (no real money)`}>
      <Amounts large amounts={{ ...totals[mode], covered: coverIn(totals[mode], decimals) }} />
      {shown.some(({ boxOffice }) => boxOffice) && <p className="soft">{t`These totals leave out the box office. Its money is in the statements and the cash report.`}</p>}
    </Section>
  ));
}
