import { Page, PageHead } from '@/components/Page';
import { OperatorHolds } from '@/features/holds/Holds';
import { LedgerNotices, OperatorLedger } from '@/features/ledger/OperatorLedger';
import { Moderation } from '@/features/moderation/Moderation';
import { ControlRoom } from '@/features/operator/ControlRoom';
import { OperatorPayments } from '@/features/sales/OperatorPayments';
import { operatorTexts } from '@/lib/operatorTexts';

export function OperatorPage() {
  return (
    <Page title={operatorTexts.title}>
      <PageHead title={operatorTexts.title} lead={operatorTexts.lead} />
      <ControlRoom
        notices={(token) => <LedgerNotices token={token} />}
        tools={(token) => (
          <>
            <OperatorLedger token={token} />
            <OperatorPayments token={token} />
            <Moderation token={token}>
              <OperatorHolds token={token} />
            </Moderation>
          </>
        )}
      />
    </Page>
  );
}
