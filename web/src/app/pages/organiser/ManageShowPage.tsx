import { t } from '@lingui/core/macro';
import { ApprovalNotice } from '@/components/Approval';
import { Page, PageHead } from '@/components/Page';
import { SellerHolds } from '@/features/holds/Holds';
import { Payouts } from '@/features/sales/Payouts';
import type { Show } from '@/features/shows/api';
import { Cancelling } from '@/features/shows/seller/Cancelling';
import { CopyShow } from '@/features/shows/seller/CopyShow';
import { SalesView } from '@/features/shows/seller/SalesView';
import { ShowSeatMarks } from '@/features/shows/seller/SeatMarks';
import { ShowForm } from '@/features/shows/seller/ShowForm';
import { StageControls } from '@/features/shows/seller/StageControls';
import { ShowFrame } from '@/features/shows/ShowFrame';
import { Link } from '@/lib/router';
import { useSeller } from '@/lib/seller';
import { SignedIn } from '../SignedIn';
import { Sections } from './manage/Sections';
import { useShowShortcuts } from './manage/shortcuts';
import { useEditing } from './manage/useEditing';
import { AsOwner, Permitted } from './Permitted';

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
      <ShowFrame id={id} links={(show) => <Link to={`/shows/${show.id}`}>{t`View as a buyer`}</Link>}>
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
  const { id, status, productionId } = show;
  const { tabs, unsaved } = useEditing(show, <ShowSeatMarks show={show} />);
  const shortcuts = useShowShortcuts(id, status);
  const [isDraft, isOpen] = [status === 'draft', status !== 'cancelled'];
  return (
    <Sections
      label={t`This show`}
      tabs={[
        !isDraft && may('sales') && { name: 'sales', label: t`Sales`, content: <SalesView show={show} /> },
        !isDraft && isOpen && may('sales') && { name: 'unpaid', label: t`Unpaid reservations`, content: <SellerHolds showId={id} /> },
        ...tabs,
        may('edit') && !show.takenDown && { name: 'copy', label: t`Copy`, content: <CopyShow show={show} /> },
        isOpen && may('manage') && { name: 'cancel', label: t`Cancellation`, content: <Cancelling show={show} /> },
      ]}
      shortcuts={[
        ...shortcuts,
        !isDraft && may('sales') && { to: `/audience?show=${id}`, label: t`Audience` },
        isOpen && may('edit') && { to: '/codes', label: t`Promo codes` },
        { to: '/office', label: t`Overview` },
      ]}
    >
      {isDraft && <ApprovalNotice />}
      {isDraft && <Payouts whenActive={false} />}
      <StageControls show={show} unsaved={unsaved} />
      {productionId && (
        <p className="soft">
          {t`What you change here applies to this date only, and stays when the production changes.`} <Link to={`/productions/${productionId}/manage`}>{t`Manage the production`}</Link>
        </p>
      )}
    </Sections>
  );
}
