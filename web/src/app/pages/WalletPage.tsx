import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Page, PageHead } from '@/components/Page';
import { Wallet } from '@/features/admission/Passes';
import { Redirect, wayIn } from '@/lib/router';
import { useCurrentUser } from '@/lib/session';

// Not inside SignedIn, which waits for the server.
export function WalletPage(): ReactNode {
  if (useCurrentUser() === null) return <Redirect to={wayIn()} />;
  return (
    <Page title={t`Ticket codes`}>
      <PageHead title={t`Ticket codes`} lead={t`Show a ticket code at the door. Once opened, this page works without a connection.`} />
      <Wallet />
    </Page>
  );
}
