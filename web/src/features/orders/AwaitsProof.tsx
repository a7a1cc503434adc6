// A free order that is completed by the link in its mail.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Notice } from '@/components/Notice';
import { ProveAddress } from '@/components/ProveAddress';
import type { Order } from '@/lib/schema';
import { useSale } from './useSale';

export function AwaitsProof({ order }: { order: Order }): ReactNode {
  const email = useSale(order)?.contact?.email;
  return (
    <>
      <Notice tone="wait" title={t`Check your inbox`}>
        {t`Open the link that we have mailed you to get these free tickets. Otherwise they go back on sale when the time is up.`}
      </Notice>
      <ProveAddress email={email} label={t`Send the link again`} />
    </>
  );
}
