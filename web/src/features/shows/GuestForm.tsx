// Orders the chosen tickets for a name and an e-mail address.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { CommandForm } from '@/components/CommandForm';
import { Panel } from '@/components/Page';
import { ProofOffer, useProofHelps } from '@/components/ProveAddress';
import { useShop } from '@/lib/shop';
import { keepGuestName } from './guestName';
import { orderAsGuest, type Product } from './placeOrder';
import { shareCart } from './useCart';

export function GuestForm({ product, label, order, onPlaced, onRefused }: { product: Product; label: string; order: object; onPlaced: (orderId: string) => void; onRefused: (error: unknown) => void }): ReactNode {
  const { sendsMail } = useShop();
  const [refused, setRefused] = useState<{ error: unknown; email: string }>();
  const needsProof = useProofHelps(refused?.error);
  async function run({ name = '', email = '' }: Record<string, string>): Promise<void> {
    const guest = { name, email: email.trim() };
    const orderId = await orderAsGuest(product, order, guest).catch((error: unknown) => {
      setRefused({ error, email: guest.email });
      onRefused(error);
      keepGuestName(guest);
      throw error;
    });
    onPlaced(orderId);
  }
  const fields = [
    { name: 'name', label: t`Your name`, autoComplete: 'name', autoFocus: true },
    { name: 'email', label: t`E-mail`, type: 'email', autoComplete: 'email', hint: sendsMail ? t`We send the tickets to this address.` : undefined },
  ];
  return (
    <Panel>
      <CommandForm label={label} look={needsProof ? 'plain' : 'primary'} fields={fields} run={run} />
      {refused && <ProofOffer key={refused.email} {...refused} onSent={() => shareCart(product.id)} />}
    </Panel>
  );
}
