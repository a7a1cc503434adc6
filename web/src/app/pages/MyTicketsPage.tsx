import { ButtonLink } from '@/components/Button';
import { Page, PageHead, Section } from '@/components/Page';
import { ReceivedTickets } from '@/features/admission/Passes';
import { MyOrders, OrdersToPay } from '@/features/orders/MyOrders';
import { Link } from '@/lib/router';
import { mineTexts } from '@/lib/mineTexts';
import { SignedIn } from './SignedIn';

export function MyTicketsPage() {
  return (
    <SignedIn>
      <Page title={mineTexts.mine.title}>
        <PageHead title={mineTexts.mine.title} lead={mineTexts.mine.lead}>
          <ButtonLink look="primary" to="/wallet">
            {mineTexts.mine.codes}
          </ButtonLink>
        </PageHead>
        <OrdersToPay />
        <ReceivedTickets title={mineTexts.mine.received} />
        <Section title={mineTexts.mine.bought} beside={<Link to="/orders">{mineTexts.mine.allOrders}</Link>}>
          <MyOrders only="complete" />
        </Section>
      </Page>
    </SignedIn>
  );
}
