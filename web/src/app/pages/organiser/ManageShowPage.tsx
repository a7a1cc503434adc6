import { t } from '@lingui/core/macro';
import { useState } from 'react';
import { ApprovalNotice } from '@/components/Approval';
import { Notice } from '@/components/Notice';
import { Page, PageHead, Section } from '@/components/Page';
import { SellerHolds } from '@/features/holds/Holds';
import { Payouts } from '@/features/sales/Payouts';
import type { Show } from '@/features/shows/api';
import { CopyShow } from '@/features/shows/seller/CopyShow';
import { PictureForm } from '@/features/shows/seller/PictureForm';
import { PriceList } from '@/features/shows/seller/PriceList';
import { SalesView } from '@/features/shows/seller/SalesView';
import { SeatImport } from '@/features/shows/seller/SeatImport';
import { ShowSeatMarks } from '@/features/shows/seller/SeatMarks';
import { ShowForm } from '@/features/shows/seller/ShowForm';
import { StageControls } from '@/features/shows/seller/StageControls';
import { ShowFrame } from '@/features/shows/ShowFrame';
import { Link } from '@/lib/router';
import { useSeller } from '@/lib/seller';
import { SignedIn } from '../SignedIn';
import { AsOwner, Permitted } from './Permitted';

function Links({ show: { id, status, userId } }: { show: Show }) {
  const { id: sellerId, organisation, may } = useSeller();
  const isOurs = sellerId === userId;
  const isRunning = isOurs && status !== 'draft' && status !== 'cancelled';
  const isAtDoor = isRunning && may('admit');
  return (
    <>
      <Link to={`/shows/${id}`}>{t`View as a buyer`}</Link>
      {isAtDoor && <a href={`/door?${new URLSearchParams({ show: id, ...(organisation ? { organisation } : {}) })}`}>{t`Check in at the door`}</a>}
      {isRunning && may('counter') && <Link to={`/box-office?show=${id}`}>{t`Sell at the box office`}</Link>}
      {isOurs && status !== 'draft' && may('sales') && <Link to={`/audience?show=${id}`}>{t`See the audience`}</Link>}
      {isOurs && status !== 'cancelled' && may('edit') && <Link to="/codes">{t`Manage promo codes`}</Link>}
    </>
  );
}

export function NewShowPage() {
  return (
    <Permitted to="edit">
      <Page title={t`Create a show`}>
        <PageHead title={t`Create a show`} lead={t`It starts as a draft that buyers cannot see. Seats come in the next step.`}>
          <Link to="/productions/new">{t`Many dates? Create a production`}</Link>
        </PageHead>
        <ApprovalNotice />
        <Payouts />
        <ShowForm kind="show" />
      </Page>
    </Permitted>
  );
}

export function ManageShowPage({ id }: { id: string }) {
  return (
    <SignedIn>
      <ShowFrame id={id} links={(show) => <Links show={show} />}>
        {(show) => (
          <AsOwner id={show.userId} otherwise={`/shows/${id}`}>
            <Controls show={show} />
          </AsOwner>
        )}
      </ShowFrame>
    </SignedIn>
  );
}

function Controls({ show }: { show: Show }) {
  const { may } = useSeller();
  const [hasUnsavedSeats, setUnsavedSeats] = useState(false);
  const [hasUnsavedDetails, setUnsavedDetails] = useState(false);
  const unsaved = [hasUnsavedSeats ? t`Import or discard the previewed seats first.` : [], hasUnsavedDetails ? t`Save your changes to the details first.` : []].flat();
  const [isDraft, isOpen] = [show.status === 'draft', show.status !== 'cancelled'];
  return (
    <>
      {show.productionId && (
        <Notice title={t`This date belongs to a production`} actions={<Link to={`/productions/${show.productionId}/manage`}>{t`Manage the production`}</Link>}>
          {t`What you change here applies to this date only, and stays when the production changes.`}
        </Notice>
      )}
      {isDraft && <ApprovalNotice />}
      {isDraft && <Payouts />}
      <StageControls show={show} unsaved={unsaved} />
      {isDraft && may('edit') && (
        <Section title={t`Seats`}>
          <SeatImport show={show} onUnsaved={setUnsavedSeats} />
        </Section>
      )}
      {!isDraft && may('sales') && <SalesView show={show} />}
      {!isDraft && isOpen && may('sales') && <SellerHolds showId={show.id} />}
      {isOpen && show.seats > 0 && !hasUnsavedSeats && may('sales') && <ShowSeatMarks show={show} />}
      {isOpen && <PriceList show={show} />}
      {isOpen && may('edit') && <PictureForm show={show} />}
      {isOpen && may('edit') && (
        <Section title={t`Details`}>
          <ShowForm kind="show" show={show} onUnsaved={setUnsavedDetails} />
        </Section>
      )}
      {may('edit') && !show.takenDown && <CopyShow show={show} />}
    </>
  );
}
