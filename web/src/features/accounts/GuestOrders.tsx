// Adds the orders that the user has placed as a guest, or offers the proof that this needs.
import { t } from '@lingui/core/macro';
import { useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { CommandForm } from '@/components/CommandForm';
import { Section } from '@/components/Page';
import { ProveAddress } from '@/components/ProveAddress';
import { useAccount } from '@/lib/account';
import { send } from '@/lib/api';
import { keys } from '@/lib/keys';
import type { Schemas } from '@/lib/schema';

export function GuestOrders(): ReactNode {
  const account = useAccount();
  const client = useQueryClient();
  const [hasAdded, setAdded] = useState(false);
  async function add(): Promise<void> {
    setAdded(false);
    // One request adds a limited number.
    for (;;) {
      const { data } = await send<Schemas['OpenedOrders']>('POST', '/api/users/me/guest-orders');
      if (data.orderIds.length === 0) return;
      setAdded(true);
      void client.invalidateQueries({ queryKey: keys.orders });
    }
  }
  if (!account) return null;
  return (
    <Section title={t`Did you buy as a guest?`}>
      {account.proved ? (
        <CommandForm
          label={t`Add the orders of my address`}
          look="plain"
          fields={[]}
          run={add}
          done={hasAdded ? t`They are in your account now.` : t`No other order has your address.`}
        />
      ) : (
        <>
          <p>{t`Open a link that we mail you, and the orders with your address appear here.`}</p>
          <ProveAddress label={t`Find my tickets`} />
        </>
      )}
    </Section>
  );
}
