// Where the organiser's area opens.
import { ButtonLink } from '@/components/Button';
import { Page, PageHead } from '@/components/Page';
import { ShowList } from '@/features/shows/ShowList';
import { showTexts } from '@/features/shows/texts';
import { sellingTexts } from '@/lib/sellingTexts';
import css from '../pages.module.css';
import { SignedIn } from '../SignedIn';

export function MyShowsPage() {
  return (
    <SignedIn>
      <Page title={showTexts.list.mine}>
        <PageHead title={showTexts.list.mine} lead={showTexts.list.mineLead}>
          <div className={css.shortcuts}>
            <ButtonLink look="primary" to="/shows/new">
              {showTexts.list.create}
            </ButtonLink>
            <ButtonLink to="/tickets/new">{sellingTexts.listing.sellTitle}</ButtonLink>
          </div>
        </PageHead>
        <ShowList manage path="/api/shows/mine?limit=24" />
      </Page>
    </SignedIn>
  );
}
