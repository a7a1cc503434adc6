// The signed-in seller's totals and sales. Test payments have totals of their own.
import type { ReactNode } from 'react';
import { Button } from '@/components/Button';
import { Empty, LoadFailure, Section, TicketSkeletons } from '@/components/Page';
import { payoutTexts } from '@/lib/payoutTexts';
import type { Sale } from '@/lib/schema';
import { useConfig } from '@/lib/session';
import { texts } from '@/lib/texts';
import { Amounts } from './Amounts';
import { rowsOf, useSales, useTotals } from './api';
import { SaleCard } from './SaleCard';
import css from './sales.module.css';

const sales_per_page = 20;

export function SellerSales(): ReactNode {
  const list = useSales(Math.min(sales_per_page, useConfig().pageLimitMax));
  const sales = rowsOf(list.data);
  if (!list.data) return list.failureReason ? <LoadFailure error={list.failureReason} retry={() => void list.refetch()} /> : <TicketSkeletons count={1} />;
  if (sales.length === 0 && !list.hasNextPage) return <Empty title={payoutTexts.empty}>{payoutTexts.emptyBody}</Empty>;
  return (
    <>
      <Totals shown={sales} />
      <Section title={payoutTexts.list}>
        {sales.map((sale) => (
          <SaleCard key={sale.orderId} sale={sale} />
        ))}
        {list.hasNextPage && (
          <Button busy={list.isFetchingNextPage} onClick={() => void list.fetchNextPage()}>
            {texts.list.more}
          </Button>
        )}
      </Section>
    </>
  );
}

function Totals({ shown }: { shown: Sale[] }): ReactNode {
  const { data: totals, failureReason, refetch } = useTotals(shown);
  if (!totals) return failureReason && <LoadFailure error={failureReason} retry={() => void refetch()} />;
  const modes = (['live', 'test'] as const).filter((mode) => totals[mode].count > 0);
  return modes.map((mode) => (
    <Section key={mode} title={payoutTexts[mode]}>
      <div className={css.totals}>
        <Amounts amounts={totals[mode]} />
      </div>
    </Section>
  ));
}
