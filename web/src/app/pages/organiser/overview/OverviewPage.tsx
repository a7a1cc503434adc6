// Where the organiser's area opens.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { ApprovalNotice } from '@/components/Approval';
import { Loading, NextPage } from '@/components/Loading';
import { Empty, Page, PageHead, Section } from '@/components/Page';
import { Payouts } from '@/features/sales/Payouts';
import { rowsIn } from '@/lib/office';
import { Redirect } from '@/lib/router';
import { useSeller } from '@/lib/seller';
import { useConfig } from '@/lib/session';
import { SignedIn } from '../../SignedIn';
import { CreateButtons } from '../MyShowsPage';
import { QuickSearch } from '../orders/QuickSearch';
import { Attention } from './Attention';
import { fromToday, isToday, useDates } from './dates';
import { DatesTable } from './DatesTable';
import { FirstSteps, useHasSold } from './FirstSteps';
import { Queues } from './Queues';
import { RecentSales } from './RecentSales';
import { Today } from './Today';

export function OverviewPage(): ReactNode {
  return <SignedIn>{useSeller().may('sales') ? <Overview /> : <Redirect to="/door" />}</SignedIn>;
}

function Overview(): ReactNode {
  const list = useDates(fromToday());
  const dates = rowsIn(list);
  const { singleVenue } = useConfig();
  const isNew = useHasSold(useSeller().may('edit') && Boolean(singleVenue)) === false;
  return (
    <Page title={t`Overview`}>
      <PageHead title={t`Overview`}>
        <QuickSearch />
      </PageHead>
      <ApprovalNotice />
      <Payouts whenActive={false} />
      {isNew && list.data && <FirstSteps dates={dates} />}
      {!isNew && <Attention dates={dates} />}
      {!list.data && <Loading query={list} />}
      {list.data && dates.length === 0 && !isNew && (
        <Empty title={t`No show is coming up`} action={<CreateButtons />} />
      )}
      {dates.length > 0 && <Today dates={dates.filter(isToday)} />}
      <Queues />
      {!isNew && <RecentSales />}
      {dates.length > 0 && (
        <Section title={t`Coming dates`}>
          <DatesTable dates={dates} hasTitles />
          <NextPage list={list} />
        </Section>
      )}
    </Page>
  );
}
