// Adds the orders that the user has placed as a guest, or offers the proof that this needs.
import { t } from '@lingui/core/macro';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Section } from '@/components/Page';
import { ProveAddress } from '@/components/ProveAddress';
import { useAccount } from '@/lib/account';
import { send } from '@/lib/api';
import { keys } from '@/lib/keys';
import type { Schemas } from '@/lib/schema';

export function GuestOrders(): ReactNode {
  const account = useAccount();
  useQuery({
    queryKey: ['guest orders', account?.id],
    queryFn: async ({ client }) => {
      const { orderIds } = (
        await send<Schemas['OpenedOrders']>('POST', '/api/users/me/guest-orders')
      ).data;
      if (orderIds.length > 0) void client.invalidateQueries({ queryKey: keys.orders });
      return orderIds.length;
    },
    enabled: account?.proved === true,
    refetchInterval: ({ state }) => Boolean(state.data) && 1_000, // one request adds a limited number
    gcTime: 0,
  });
  if (!account || account.proved) return null;
  return (
    <Section title={t`Did you buy as a guest?`}>
      <p>{t`Open a link that we mail you, and the orders with your address appear here.`}</p>
      <ProveAddress label={t`Find my tickets`} />
    </Section>
  );
}
