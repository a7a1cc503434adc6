import { Page, PageHead } from '@/components/Page';
import { Moderation } from '@/features/moderation/Moderation';
import { ControlRoom } from '@/features/operator/ControlRoom';
import { OperatorPayments } from '@/features/sales/OperatorPayments';
import { operatorTexts } from '@/lib/operatorTexts';

export function OperatorPage() {
  return (
    <Page title={operatorTexts.title}>
      <PageHead title={operatorTexts.title} lead={operatorTexts.lead} />
      <ControlRoom
        tools={(token) => (
          <>
            <OperatorPayments token={token} />
            <Moderation token={token} />
          </>
        )}
      />
    </Page>
  );
}
