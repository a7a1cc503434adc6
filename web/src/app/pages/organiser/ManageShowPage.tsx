import { t } from '@lingui/core/macro';
import { useState } from 'react';
import { Page, PageHead, Section } from '@/components/Page';
import { SellerHolds } from '@/features/holds/Holds';
import { Payouts } from '@/features/sales/Payouts';
import type { Show } from '@/features/shows/api';
import { SalesView } from '@/features/shows/seller/SalesView';
import { SeatImport } from '@/features/shows/seller/SeatImport';
import { ShowForm } from '@/features/shows/seller/ShowForm';
import { StageControls } from '@/features/shows/seller/StageControls';
import { ShowFrame } from '@/features/shows/ShowFrame';
import { Link, Redirect } from '@/lib/router';
import { useCurrentUser } from '@/lib/session';
import { SignedIn } from '../SignedIn';

const links = ({ id, status }: Show) => (
  <>
    <Link to={`/shows/${id}`}>{t`View as a buyer`}</Link>
    {status !== 'draft' && status !== 'cancelled' && <a href={`/door?show=${id}`}>{t`Check in at the door`}</a>}
  </>
);

export function NewShowPage() {
  return (
    <SignedIn>
      <Page title={t`Create a show`}>
        <PageHead title={t`Create a show`} lead={t`It starts as a draft that only you can see. Seats come in the next step.`} />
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
  const unsaved = [hasUnsavedSeats ? t`Import or discard the previewed seats first.` : [], hasUnsavedDetails ? t`Save your changes to the details first.` : []].flat();
  if (user?.id !== show.userId) return <Redirect to={`/shows/${show.id}`} />;
  return (
    <>
      <StageControls show={show} unsaved={unsaved} />
      {show.status === 'draft' ? (
        <Section title={t`Seats`}>
          <SeatImport show={show} onUnsaved={setUnsavedSeats} />
        </Section>
      ) : (
        <SalesView show={show} />
      )}
      {show.status !== 'draft' && show.status !== 'cancelled' && <SellerHolds showId={show.id} />}
      {show.status !== 'cancelled' && (
        <Section title={t`Details`}>
          <ShowForm show={show} onUnsaved={setUnsavedDetails} />
        </Section>
      )}
    </>
  );
}
