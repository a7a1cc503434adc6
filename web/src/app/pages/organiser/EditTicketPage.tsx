import { t } from '@lingui/core/macro';
import { Page, PageHead } from '@/components/Page';
import { EditTicket } from '@/features/tickets/EditTicket';
import { SignedIn } from '../SignedIn';

export function EditTicketPage({ id }: { id: string }) {
  return (
    <SignedIn>
      <Page title={t`Change your ticket`}>
        <PageHead title={t`Change your ticket`} />
        <EditTicket id={id} />
      </Page>
    </SignedIn>
  );
}
