import type { ReactNode } from 'react';
import { Page, PageHead } from '@/components/Page';
import { SecondFactor } from '@/features/accounts/SecondFactor';
import { HoldList } from '@/features/holds/Holds';
import { LedgerNotices, OperatorLedger } from '@/features/ledger/OperatorLedger';
import { StatementsOf } from '@/features/ledger/Statements';
import { Moderation } from '@/features/moderation/Moderation';
import type { Tools } from '@/features/moderation/Offers';
import { Operators } from '@/features/moderation/Operators';
import { Organisations } from '@/features/moderation/Organisations';
import { Outbox } from '@/features/moderation/Outbox';
import { VenueStart } from '@/features/moderation/VenueStart';
import { ControlRoom } from '@/features/operator/ControlRoom';
import { Engine } from '@/features/operator/Engine';
import { Events } from '@/features/operator/Events';
import { Identity } from '@/features/operator/Identity';
import type { Readings } from '@/features/operator/samples';
import type { Account } from '@/lib/account';
import { useLocation } from '@/lib/router';
import { useConfig } from '@/lib/session';
import { type OperatorTab, tabIn } from '../../operatorTabs';
import { OperatorOrders } from './OperatorOrders';

const toolsFor = (token: string): Tools => ({
  token,
  reservations: (showId) => <HoldList showId={showId} bearer={token} />,
  statements: (sellerId) => <StatementsOf sellerId={sellerId} token={token} />,
});

const tabs: Record<OperatorTab, { lead: string; content: (token: string, readings: Readings) => ReactNode }> = {
  orders: { lead: 'Every seller’s orders. Buyers’ names appear only in a search, which enters the audit log.', content: (token) => <OperatorOrders token={token} /> },
  support: {
    lead: 'Accounts, organisations, listings, shows and reservations, with the audit log.',
    content: (token) => (
      <Moderation tools={toolsFor(token)}>
        <Organisations tools={toolsFor(token)} />
      </Moderation>
    ),
  },
  money: { lead: 'The shop’s books, debts, disputes and payouts.', content: (token) => <OperatorLedger token={token} /> },
  mail: { lead: 'Mail that waits to be sent, and mail that has failed.', content: (token) => <Outbox token={token} /> },
  identity: { lead: 'How the shop appears on its pages, in its mail and on its tickets.', content: (token) => <Identity token={token} /> },
  operators: { lead: 'Who can open this control room, and is mailed when the shop has a problem.', content: (token) => <Operators token={token} /> },
  events: { lead: 'What is committed, and who subscribes to it.', content: (token, { latest }) => <Events token={token} stats={latest.stats} /> },
  engine: { lead: 'What this node is doing, second by second.', content: (token, readings) => <Engine token={token} {...readings} /> },
};

const password = { name: 'password', label: 'Your password', type: 'password', autoComplete: 'current-password' };
const secondFactor = (account: Account): ReactNode => <SecondFactor account={account} password={account.passwordless ? [] : [password]} />;

export function OperatorPage() {
  const { singleVenue } = useConfig();
  const notices = (token: string): ReactNode => (
    <>
      {singleVenue && <VenueStart token={token} />}
      <LedgerNotices token={token} />
    </>
  );
  const { lead, content } = tabs[tabIn(useLocation().search)];
  return (
    <Page title="Control room">
      <PageHead title="Control room" lead={lead} />
      <ControlRoom notices={notices} secondFactor={secondFactor}>
        {content}
      </ControlRoom>
    </Page>
  );
}
