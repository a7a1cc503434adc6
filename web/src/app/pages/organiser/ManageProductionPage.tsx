import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { ApprovalNotice } from '@/components/Approval';
import { Page, PageHead, Section } from '@/components/Page';
import { Payouts } from '@/features/sales/Payouts';
import type { OwnProduction, Production, ProductionDate } from '@/features/shows/api';
import { AddDates } from '@/features/shows/productions/AddDates';
import { DateList } from '@/features/shows/productions/DateList';
import { ProductionControls } from '@/features/shows/productions/ProductionControls';
import { ProductionFrame } from '@/features/shows/productions/ProductionFrame';
import { PictureForm } from '@/features/shows/seller/PictureForm';
import { PriceList } from '@/features/shows/seller/PriceList';
import { SeatImport } from '@/features/shows/seller/SeatImport';
import { SeatMarks } from '@/features/shows/seller/SeatMarks';
import { ShowForm } from '@/features/shows/seller/ShowForm';
import css from '@/features/shows/shows.module.css';
import { Link } from '@/lib/router';
import { useSeller } from '@/lib/seller';
import { SignedIn } from '../SignedIn';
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

function Links({ production: { id, userId, status } }: { production: Production }): ReactNode {
  const { id: sellerId, may } = useSeller();
  return (
    <>
      <Link to={`/productions/${id}`}>{t`View as a buyer`}</Link>
      {sellerId === userId && status !== 'cancelled' && may('edit') && <Link to="/codes">{t`Manage promo codes`}</Link>}
    </>
  );
}

export function ManageProductionPage({ id }: { id: string }): ReactNode {
  return (
    <SignedIn>
      <ProductionFrame id={id} links={(production) => <Links production={production} />}>
        {(production) => (
          <AsOwner id={production.userId} otherwise={`/productions/${id}`}>
            {hasTerms(production) && <Controls production={production} />}
          </AsOwner>
        )}
      </ProductionFrame>
    </SignedIn>
  );
}

function noteOn({ pending, problem }: ProductionDate): ReactNode {
  if (pending) return <p className={css.small}>{t`The latest change is being applied.`}</p>;
  return problem && <p className={css.lost}>{t`Not changed: ${problem}`}</p>;
}

function Controls({ production }: { production: OwnProduction }): ReactNode {
  const { may } = useSeller();
  const [hasUnsavedSeats, setUnsavedSeats] = useState(false);
  const [hasUnsavedDates, setUnsavedDates] = useState(false);
  const [hasUnsavedDetails, setUnsavedDetails] = useState(false);
  const unsaved = [hasUnsavedSeats ? t`Import or discard the previewed seats first.` : [], hasUnsavedDates ? t`Save or remove the new dates first.` : [], hasUnsavedDetails ? t`Save your changes to the details first.` : []].flat();
  const { status } = production;
  const isOpen = status !== 'cancelled';
  return (
    <>
      {status === 'draft' && <ApprovalNotice />}
      {status === 'draft' && <Payouts />}
      <ProductionControls production={production} unsaved={unsaved} />
      <DateList production={production} to={({ id }) => `/shows/${id}/manage`} note={noteOn} />
      {status === 'draft' && may('edit') && (
        <Section title={t`Seats`}>
          <SeatImport show={production} onUnsaved={setUnsavedSeats} />
        </Section>
      )}
      {isOpen && production.seats > 0 && !hasUnsavedSeats && may('sales') && <SeatMarks show={production} />}
      {isOpen && <PriceList show={production} />}
      {isOpen && may('edit') && <PictureForm show={production} />}
      {isOpen && may('edit') && (
        <>
          <Section title={t`More dates`}>
            <AddDates production={production} onUnsaved={setUnsavedDates} />
          </Section>
          <Section title={t`Details for all dates`}>
            <p className="soft">{t`A value that you have changed on a single date stays as it is. To postpone or cancel one date, open it in the list.`}</p>
            <ShowForm kind="production" show={production} onUnsaved={setUnsavedDetails} />
          </Section>
        </>
      )}
    </>
  );
}
