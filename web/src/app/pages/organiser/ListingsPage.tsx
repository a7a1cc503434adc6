import { t } from '@lingui/core/macro';
import { ButtonLink } from '@/components/Button';
import { Page, PageHead } from '@/components/Page';
import { MyTickets } from '@/features/tickets/MyTickets';
import { useSeller } from '@/lib/seller';
import { SignedIn } from '../SignedIn';

export function ListingsPage() {
  const { may } = useSeller();
  return (
    <SignedIn>
      <Page title={t`Listings`}>
        <PageHead title={t`Listings`} lead={t`The single tickets that you sell and have sold.`}>
          {may('edit') && (
            <ButtonLink look="primary" to="/tickets/new">
              {t`Sell a ticket`}
            </ButtonLink>
          )}
        </PageHead>
        <MyTickets />
      </Page>
    </SignedIn>
  );
}
