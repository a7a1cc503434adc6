import type { ReactNode } from 'react';
import { Page, PageHead } from '@/components/Page';
import { Wallet } from '@/features/admission/Passes';
import { passTexts } from '@/lib/admissionTexts';
import { Redirect, wayIn } from '@/lib/router';
import { useCurrentUser } from '@/lib/session';

// Not inside SignedIn, which waits for the server.
export function WalletPage(): ReactNode {
  if (useCurrentUser() === null) return <Redirect to={wayIn()} />;
  return (
    <Page title={passTexts.title}>
      <PageHead title={passTexts.title} lead={passTexts.lead} />
      <Wallet />
    </Page>
  );
}
