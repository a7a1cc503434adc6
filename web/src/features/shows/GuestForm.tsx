// Orders the chosen tickets for a name and an e-mail address.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { CommandForm } from '@/components/CommandForm';
import { Panel } from '@/components/Page';
import { ProofOffer, useProofHelps } from '@/components/ProveAddress';
import { keepGuestToken } from '@/lib/guest';
import { once } from '@/lib/intent';
import { navigate } from '@/lib/router';
import { useShop } from '@/lib/shop';
import { writeStored } from '@/lib/storage';
import { asVisitor } from '@/lib/visitor';
import { forgetGuestName, keepGuestName } from './guestName';
import { forgetCart, shareCart } from './useCart';

export function GuestForm({ showId, label, order, onRefused }: { showId: string; label: string; order: object; onRefused: (error: unknown) => void }): ReactNode {
  const { sendsMail } = useShop();
  const [refused, setRefused] = useState<{ error: unknown; email: string }>();
  const needsProof = useProofHelps(refused?.error);
  async function run({ name = '', email = '' }: Record<string, string>): Promise<void> {
    const body = { ...order, name, email: email.trim() };
    const { orderId, token } = await asVisitor((bearer) => once<{ orderId: string; token: string }>(`show:${showId}`, '/api/guests/orders', body, { bearer })).catch((error: unknown) => {
      setRefused({ error, email: body.email });
      onRefused(error);
      keepGuestName({ name, email: body.email });
      throw error;
    });
    keepGuestToken(orderId, token);
    writeStored('local', `usher:ordered:${showId}`, orderId);
    forgetCart(showId);
    forgetGuestName();
    navigate(`/orders/${orderId}`);
  }
  const fields = [
    { name: 'name', label: t`Your name`, autoComplete: 'name', autoFocus: true },
    { name: 'email', label: t`E-mail`, type: 'email', autoComplete: 'email', hint: sendsMail ? t`We send the tickets to this address.` : undefined },
  ];
  return (
    <Panel>
      <CommandForm label={label} look={needsProof ? 'plain' : 'primary'} fields={fields} run={run} />
      {refused && <ProofOffer key={refused.email} {...refused} onSent={() => shareCart(showId)} />}
    </Panel>
  );
}
