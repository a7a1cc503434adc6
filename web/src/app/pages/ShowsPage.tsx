import { Page, PageHead } from '@/components/Page';
import { ShowSearch } from '@/features/shows/ShowList';
import { showTexts } from '@/features/shows/texts';

export function ShowsPage() {
  return (
    <Page title={showTexts.list.title}>
      <PageHead title={showTexts.list.title} lead={showTexts.list.lead} />
      <ShowSearch />
    </Page>
  );
}
