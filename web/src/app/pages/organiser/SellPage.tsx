import { ButtonLink } from '@/components/Button';
import { Page, PageHead } from '@/components/Page';
import { Payouts } from '@/features/sales/Payouts';
import { showTexts } from '@/features/shows/texts';
import { SellTicket } from '@/features/tickets/SellTicket';
import { Link } from '@/lib/router';
import { sellingTexts } from '@/lib/sellingTexts';
import { SignedIn } from '../SignedIn';

export function SellPage() {
  return (
    <SignedIn>
      <Page title={sellingTexts.listing.sellTitle}>
        <PageHead title={sellingTexts.listing.sellTitle} lead={sellingTexts.listing.sellLead}>
          <ButtonLink to="/shows/new">{showTexts.list.create}</ButtonLink>
        </PageHead>
        <p className="soft">
          {sellingTexts.listing.ownEvent} <Link to="/wallet">{sellingTexts.listing.resell}</Link>
        </p>
        <Payouts />
        <SellTicket />
      </Page>
    </SignedIn>
  );
}
