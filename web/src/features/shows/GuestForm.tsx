// Orders the chosen tickets for a name and an e-mail address.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { CommandForm } from '@/components/CommandForm';
import { Panel } from '@/components/Page';
import { keepGuestToken } from '@/lib/guest';
import { once } from '@/lib/intent';
import { navigate } from '@/lib/router';
import { useShop } from '@/lib/shop';
import { writeStored } from '@/lib/storage';
import { asVisitor } from '@/lib/visitor';
import { forgetCart } from './useCart';

export function GuestForm({ showId, label, order }: { showId: string; label: string; order: object }): ReactNode {
  const { sendsMail } = useShop();
  async function run({ name = '', email = '' }: Record<string, string>): Promise<void> {
    const body = { ...order, name, email: email.trim() };
    const { orderId, token } = await asVisitor((bearer) => once<{ orderId: string; token: string }>(`show:${showId}`, '/api/guests/orders', body, { bearer }));
    keepGuestToken(orderId, token);
    writeStored('local', `usher:ordered:${showId}`, orderId);
    forgetCart(showId);
    navigate(`/orders/${orderId}`);
  }
  const fields = [
    { name: 'name', label: t`Your name`, autoComplete: 'name', autoFocus: true },
    { name: 'email', label: t`E-mail`, type: 'email', autoComplete: 'email', hint: sendsMail ? t`We send the tickets to this address.` : undefined },
  ];
  return (
    <Panel>
      <CommandForm label={label} fields={fields} run={run} />
    </Panel>
  );
}
