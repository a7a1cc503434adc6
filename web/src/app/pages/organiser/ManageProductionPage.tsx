import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { ApprovalNotice } from '@/components/Approval';
import { Page, PageHead, Section } from '@/components/Page';
import { Payouts } from '@/features/sales/Payouts';
import type { OwnProduction, Production } from '@/features/shows/api';
import { AddDates } from '@/features/shows/productions/AddDates';
import { DateList } from '@/features/shows/productions/DateList';
import { ProductionControls } from '@/features/shows/productions/ProductionControls';
import { ProductionFrame } from '@/features/shows/productions/ProductionFrame';
import { Cancelling } from '@/features/shows/seller/Cancelling';
import { SeatMarks } from '@/features/shows/seller/SeatMarks';
import { ShowForm } from '@/features/shows/seller/ShowForm';
import { Link } from '@/lib/router';
import { useSeller } from '@/lib/seller';
import { SignedIn } from '../SignedIn';
import { ProductionDates } from './manage/ProductionDates';
import { Sections } from './manage/Sections';
import { useEditing } from './manage/useEditing';
import { AsOwner, Permitted } from './Permitted';

export function NewProductionPage(): ReactNode {
  return (
    <Permitted to="edit">
      <Page title={t`Create a production`}>
        <PageHead title={t`Create a production`} lead={t`One description, seating plan and price list for many dates. It starts as a draft, and seats come in the next step.`} />
        <ApprovalNotice />
        <Payouts />
        <ShowForm kind="production" />
      </Page>
    </Permitted>
  );
}

const hasTerms = (production: Production): production is OwnProduction => production.categories !== undefined;

export function ManageProductionPage({ id }: { id: string }): ReactNode {
  return (
    <SignedIn>
      <ProductionFrame id={id} links={() => <Link to={`/productions/${id}`}>{t`View as a buyer`}</Link>}>
        {(production) => (
          <AsOwner id={production.userId} otherwise={`/productions/${id}`}>
            {hasTerms(production) && <Controls production={production} />}
          </AsOwner>
        )}
      </ProductionFrame>
    </SignedIn>
  );
}

function Controls({ production }: { production: OwnProduction }): ReactNode {
  const { may } = useSeller();
  const [hasUnsavedDates, setUnsavedDates] = useState(false);
  const { tabs, unsaved } = useEditing(production, <SeatMarks show={production} />);
  const [isDraft, isOpen] = [production.status === 'draft', production.status !== 'cancelled'];
  const dates = may('sales') ? <ProductionDates production={production} /> : <DateList production={production} to={({ id }) => `/shows/${id}/manage`} />;
  const moreDates = (
    <Section title={t`More dates`}>
      <AddDates production={production} onUnsaved={setUnsavedDates} />
    </Section>
  );
  return (
    <Sections
      label={t`This production`}
      tabs={[
        { name: 'dates', label: t`Dates and sales`, content: dates },
        isOpen && may('edit') && { name: 'more-dates', label: t`More dates`, content: moreDates, isForm: true },
        ...tabs,
        isOpen && may('manage') && { name: 'cancel', label: t`Cancellation`, content: <Cancelling show={production} /> },
      ]}
      shortcuts={[isOpen && may('edit') && { to: '/codes', label: t`Promo codes` }, { to: '/office', label: t`Overview` }]}
    >
      {isDraft && <ApprovalNotice />}
      {isDraft && <Payouts whenActive={false} />}
      <ProductionControls production={production} unsaved={hasUnsavedDates ? [...unsaved, t`Save or remove the new dates first.`] : unsaved} />
    </Sections>
  );
}
