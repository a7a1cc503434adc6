import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Page, PageHead } from '@/components/Page';
import { Join } from '@/features/organisations/Join';

export function JoinPage(): ReactNode {
  return (
    <Page narrow title={t`Join an organisation`}>
      <PageHead title={t`Join an organisation`} />
      <Join />
    </Page>
  );
}
