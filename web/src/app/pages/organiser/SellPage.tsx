import { t } from '@lingui/core/macro';
import { ApprovalNotice } from '@/components/Approval';
import { ButtonLink } from '@/components/Button';
import { Page, PageHead } from '@/components/Page';
import { Payouts } from '@/features/sales/Payouts';
import { SellTicket } from '@/features/tickets/SellTicket';
import { Link } from '@/lib/router';
import { Permitted } from './Permitted';

export function SellPage() {
  return (
    <Permitted to="edit">
      <Page title={t`Sell a ticket`}>
        <PageHead title={t`Sell a ticket`} lead={t`It goes on sale the moment you list it, and it can only be sold once.`}>
          <ButtonLink to="/shows/new">{t`Create a show`}</ButtonLink>
        </PageHead>
        <p className="soft">
          {t`This form is for tickets that you honour yourself. It cannot pass on a ticket that you bought here: its buyer would be refused at the door.`} <Link to="/wallet">{t`Resell one of my tickets`}</Link>
        </p>
        <ApprovalNotice />
        <Payouts />
        <SellTicket />
      </Page>
    </Permitted>
  );
}
