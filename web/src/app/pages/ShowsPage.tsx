import { ButtonLink } from '@/components/Button';
import { Page, PageHead } from '@/components/Page';
import { ShowList, ShowSearch } from '@/features/shows/ShowList';
import css from '@/features/shows/shows.module.css';
import { showTexts } from '@/features/shows/texts';
import { useCurrentUser } from '@/lib/session';
import { SignedIn } from './SignedIn';

const words = showTexts.list;

export function ShowsPage({ mine = false }: { mine?: boolean }) {
  const user = useCurrentUser();
  const title = mine ? words.mine : words.title;
  return (
    <Page title={title}>
      <PageHead title={title} lead={!mine && words.lead}>
        <div className={css.row}>
          {user && !mine && <ButtonLink to="/shows/mine">{words.mine}</ButtonLink>}
          <ButtonLink to="/shows/new">{words.create}</ButtonLink>
        </div>
      </PageHead>
      {mine ? (
        <SignedIn>
          <ShowList manage path="/api/shows/mine?limit=24" />
        </SignedIn>
      ) : (
        <ShowSearch />
      )}
    </Page>
  );
}
