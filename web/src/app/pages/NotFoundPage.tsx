import { t } from '@lingui/core/macro';
import { NothingHere, Page } from '@/components/Page';

export function NotFoundPage() {
  return (
    <Page title={t`No such seat`}>
      <NothingHere />
    </Page>
  );
}
