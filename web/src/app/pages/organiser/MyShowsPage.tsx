// Where the organiser's area opens.
import { t } from '@lingui/core/macro';
import { ButtonLink } from '@/components/Button';
import { Page, PageHead } from '@/components/Page';
import { ShowList } from '@/features/shows/ShowList';
import css from '../pages.module.css';
import { SignedIn } from '../SignedIn';

export function MyShowsPage() {
  return (
    <SignedIn>
      <Page title={t`My shows`}>
        <PageHead title={t`My shows`} lead={t`Create a show to sell many seats for one date, or sell a single ticket.`}>
          <div className={css.shortcuts}>
            <ButtonLink look="primary" to="/shows/new">
              {t`Create a show`}
            </ButtonLink>
            <ButtonLink to="/tickets/new">{t`Sell a ticket`}</ButtonLink>
          </div>
        </PageHead>
        <ShowList manage path="/api/shows/mine?limit=24" />
      </Page>
    </SignedIn>
  );
}
