import { useState } from 'react';
import { Page, PageHead, Section } from '@/components/Page';
import { SellerHolds } from '@/features/holds/Holds';
import { Payouts } from '@/features/sales/Payouts';
import type { Show } from '@/features/shows/api';
import { SalesView } from '@/features/shows/seller/SalesView';
import { SeatImport } from '@/features/shows/seller/SeatImport';
import { ShowForm } from '@/features/shows/seller/ShowForm';
import { StageControls } from '@/features/shows/seller/StageControls';
import { sellerTexts } from '@/features/shows/seller/texts';
import { ShowFrame } from '@/features/shows/ShowFrame';
import { Link, Redirect } from '@/lib/router';
import { useCurrentUser } from '@/lib/session';
import { SignedIn } from '../SignedIn';

const links = ({ id, status }: Show) => (
  <>
    <Link to={`/shows/${id}`}>{sellerTexts.links.view}</Link>
    {status !== 'draft' && status !== 'cancelled' && <a href={`/door?show=${id}`}>{sellerTexts.links.door}</a>}
  </>
);

export function NewShowPage() {
  return (
    <SignedIn>
      <Page title={sellerTexts.create.title}>
        <PageHead title={sellerTexts.create.title} lead={sellerTexts.create.lead} />
        <Payouts />
        <ShowForm />
      </Page>
    </SignedIn>
  );
}

export function ManageShowPage({ id }: { id: string }) {
  return (
    <SignedIn>
      <ShowFrame id={id} links={links}>
        {(show) => <Controls show={show} />}
      </ShowFrame>
    </SignedIn>
  );
}

function Controls({ show }: { show: Show }) {
  const user = useCurrentUser();
  const [hasUnsavedSeats, setUnsavedSeats] = useState(false);
  const [hasUnsavedDetails, setUnsavedDetails] = useState(false);
  const unsaved = [hasUnsavedSeats ? sellerTexts.stage.unsavedSeats : [], hasUnsavedDetails ? sellerTexts.stage.unsavedDetails : []].flat();
  if (user?.id !== show.userId) return <Redirect to={`/shows/${show.id}`} />;
  return (
    <>
      <StageControls show={show} unsaved={unsaved} />
      {show.status === 'draft' ? (
        <Section title={sellerTexts.seats.title}>
          <SeatImport show={show} onUnsaved={setUnsavedSeats} />
        </Section>
      ) : (
        <SalesView show={show} />
      )}
      {show.status !== 'draft' && show.status !== 'cancelled' && <SellerHolds showId={show.id} />}
      {show.status !== 'cancelled' && (
        <Section title={sellerTexts.form.title}>
          <ShowForm show={show} onUnsaved={setUnsavedDetails} />
        </Section>
      )}
    </>
  );
}
