import { t } from '@lingui/core/macro';
import { Page, PageHead } from '@/components/Page';
import { ShowSearch } from '@/features/shows/ShowList';

export function ShowsPage() {
  return (
    <Page title={t`Shows`}>
      <PageHead title={t`Shows`} lead={t`Pick a date, choose your seats, and pay once.`} />
      <ShowSearch />
    </Page>
  );
}
