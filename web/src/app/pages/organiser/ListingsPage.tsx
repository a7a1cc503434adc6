import { ButtonLink } from '@/components/Button';
import { Page, PageHead } from '@/components/Page';
import { MyTickets } from '@/features/tickets/MyTickets';
import { mineTexts } from '@/lib/mineTexts';
import { sellingTexts } from '@/lib/sellingTexts';
import { SignedIn } from '../SignedIn';

export function ListingsPage() {
  return (
    <SignedIn>
      <Page title={mineTexts.mine.selling}>
        <PageHead title={mineTexts.mine.selling} lead={mineTexts.mine.sellingLead}>
          <ButtonLink look="primary" to="/tickets/new">
            {sellingTexts.listing.sellTitle}
          </ButtonLink>
        </PageHead>
        <MyTickets />
      </Page>
    </SignedIn>
  );
}
