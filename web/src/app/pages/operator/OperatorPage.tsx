import type { ReactNode } from 'react';
import { Page, PageHead } from '@/components/Page';
import { OperatorHolds } from '@/features/holds/Holds';
import { LedgerNotices, OperatorLedger } from '@/features/ledger/OperatorLedger';
import { Moderation } from '@/features/moderation/Moderation';
import { Organisations } from '@/features/moderation/Organisations';
import { Outbox } from '@/features/moderation/Outbox';
import { ControlRoom } from '@/features/operator/ControlRoom';
import { Engine } from '@/features/operator/Engine';
import { Events } from '@/features/operator/Events';
import { Identity } from '@/features/operator/Identity';
import type { Readings } from '@/features/operator/samples';
import { useLocation } from '@/lib/router';
import { type OperatorTab, tabIn } from '../../operatorTabs';
import { OperatorOrders } from './OperatorOrders';

const tabs: Record<OperatorTab, { lead: string; content: (token: string, readings: Readings) => ReactNode }> = {
  orders: { lead: 'Every seller’s orders. Buyers’ names appear only in a search, which enters the audit log.', content: (token) => <OperatorOrders token={token} /> },
  support: {
    lead: 'Accounts, organisations, listings, shows and reservations, with the audit log.',
    content: (token) => (
      <Moderation token={token}>
        <Organisations token={token} />
        <OperatorHolds token={token} />
      </Moderation>
    ),
  },
  money: { lead: 'The shop’s books, debts, disputes and payouts.', content: (token) => <OperatorLedger token={token} /> },
  mail: { lead: 'Mail that waits to be sent, and mail that has failed.', content: (token) => <Outbox token={token} /> },
  identity: { lead: 'How the shop appears on its pages, in its mail and on its tickets.', content: (token) => <Identity token={token} /> },
  events: { lead: 'What is committed, and who subscribes to it.', content: (token, { latest }) => <Events token={token} stats={latest.stats} /> },
  engine: { lead: 'What this node is doing, second by second.', content: (token, readings) => <Engine token={token} {...readings} /> },
};

export function OperatorPage() {
  const { lead, content } = tabs[tabIn(useLocation().search)];
  return (
    <Page title="Control room">
      <PageHead title="Control room" lead={lead} />
      <ControlRoom notices={(token) => <LedgerNotices token={token} />}>{content}</ControlRoom>
    </Page>
  );
}
