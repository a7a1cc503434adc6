// An order knows nothing of an exchange until that is paid, so the tab remembers the new order.
import { t } from '@lingui/core/macro';
import { type ReactNode, useEffect } from 'react';
import { ButtonLink } from '@/components/Button';
import { Notice } from '@/components/Notice';
import { useStaffSale } from '@/features/sales/api';
import { whatAndWhen } from '@/features/sales/names';
import { formatSoon } from '@/lib/format';
import { readStored, removeStored, writeStored } from '@/lib/storage';

const storageName = (oldId: string): string => `usher:counter-exchange:${oldId}`;

export const rememberExchange = (oldId: string, newId: string): void =>
  writeStored('session', storageName(oldId), newId);

export function UnfinishedExchange({ oldId }: { oldId: string }): ReactNode {
  const newId = readStored<string>('session', storageName(oldId));
  return newId && <NewOrder oldId={oldId} newId={newId} />;
}

function NewOrder({ oldId, newId }: { oldId: string; newId: string }): ReactNode {
  const { data: sale } = useStaffSale(newId);
  const hasEnded = sale?.orderStatus === 'complete' || sale?.orderStatus === 'cancelled';
  useEffect(() => {
    if (hasEnded) removeStored('session', storageName(oldId));
  }, [hasEnded, oldId]);
  if (!sale || hasEnded) return null;
  return (
    <Notice
      tone="wait"
      title={t`An exchange is not finished`}
      actions={<ButtonLink to={`/office/orders/${newId}`}>{t`Finish the exchange`}</ButtonLink>}
    >
      <p dir="auto">{whatAndWhen(sale).join(' · ')}</p>
      <p>
        {t`The new tickets are reserved until ${{ time: formatSoon(new Date(sale.holdUntil)) }}.`}{' '}
        {t`The old tickets stay valid until you finish the exchange.`}
      </p>
    </Notice>
  );
}
