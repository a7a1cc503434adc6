import { t } from '@lingui/core/macro';
import { ButtonLink } from '@/components/Button';
import { Page, PageHead, Section } from '@/components/Page';
import { GuestOrders } from '@/features/accounts/GuestOrders';
import { ReceivedTickets } from '@/features/admission/Passes';
import { MyOrders, OrdersToPay } from '@/features/orders/MyOrders';
import { Link } from '@/lib/router';
import { useShop } from '@/lib/shop';
import { SignedIn } from './SignedIn';

export function MyTicketsPage() {
  const { sendsMail } = useShop();
  return (
    <SignedIn>
      <Page title={t`My tickets`}>
        <PageHead title={t`My tickets`} lead={t`What you have bought, and what was given to you.`}>
          <ButtonLink look="primary" to="/wallet">
            {t`Ticket codes`}
          </ButtonLink>
        </PageHead>
        <OrdersToPay />
        <ReceivedTickets title={t`Given to you`} />
        <Section title={t`Bought`} beside={<Link to="/orders">{t`All my orders`}</Link>}>
          <MyOrders only="complete" />
        </Section>
        <Link to="/gift-cards">{t`Your gift cards`}</Link>
        {sendsMail && <GuestOrders />}
      </Page>
    </SignedIn>
  );
}
