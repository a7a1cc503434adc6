// The states of refunds and disputes, as buyers, sellers and operators read them.
import { t } from '@lingui/core/macro';

export const refundStates = () => ({ requested: t`Refund requested`, pending: t`Refund pending`, succeeded: t`Refunded`, failed: t`Refund failed` });

export const disputeStates = () => ({
  inquiry: t`Bank inquiry open`,
  open: t`Dispute open`,
  won: t`Dispute closed, the bank keeps nothing`,
  lost: t`Dispute closed, payment charged back`,
});
