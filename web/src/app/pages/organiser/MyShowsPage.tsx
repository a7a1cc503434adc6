// The organisation's shows and productions.
import { t } from '@lingui/core/macro';
import { ApprovalNotice } from '@/components/Approval';
import { ButtonLink } from '@/components/Button';
import { Page, PageHead } from '@/components/Page';
import { ShowList } from '@/features/shows/ShowList';
import { useSeller } from '@/lib/seller';
import css from '../pages.module.css';
import { SignedIn } from '../SignedIn';

export function CreateButtons() {
  if (!useSeller().may('edit')) return null;
  return (
    <div className={css.shortcuts}>
      <ButtonLink look="primary" to="/shows/new">
        {t`Create a show`}
      </ButtonLink>
      <ButtonLink to="/productions/new">{t`Create a production`}</ButtonLink>
      <ButtonLink to="/tickets/new">{t`Sell a ticket`}</ButtonLink>
    </div>
  );
}

export function MyShowsPage() {
  const { organisation, may } = useSeller();
  return (
    <SignedIn>
      <Page title={t`My shows`}>
        <PageHead title={t`My shows`} lead={may('edit') && t`Create a show for one date or a production for many, or sell a single ticket.`}>
          <CreateButtons />
        </PageHead>
        <ApprovalNotice />
        <ShowList path="/api/shows/mine?limit=24&group=production" organisation={organisation} />
      </Page>
    </SignedIn>
  );
}
