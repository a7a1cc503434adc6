// The box office's sales whose buyers get their money back at the counter.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Loading, NextPage } from '@/components/Loading';
import { outcomeProps } from '@/components/Notice';
import { Section } from '@/components/Page';
import { keys } from '@/lib/keys';
import { rowsIn, useOwnPages } from '@/lib/office';
import type { Sale } from '@/lib/schema';
import { SaleCard } from './SaleCard';

const poll_ms = 15_000;
const sales_per_page = 10;

export function OwedSales(): ReactNode {
  const list = useOwnPages<Sale>(keys.orders, `/api/box-office/owed?limit=${sales_per_page}`, poll_ms);
  const sales = rowsIn(list);
  return (
    <Section title={t`To pay back`}>
      {!list.data && <Loading query={list} />}
      {list.data && sales.length === 0 && !list.hasNextPage && <p className="soft" {...outcomeProps}>{t`Nobody is owed money. When a show is cancelled, its box office sales appear here.`}</p>}
      {sales.map((sale) => (
        <SaleCard key={sale.orderId} sale={sale} />
      ))}
      <NextPage list={list} />
    </Section>
  );
}
