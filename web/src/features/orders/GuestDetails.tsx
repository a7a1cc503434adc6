// A guest's link, and correcting or erasing what the shop knows about the guest.
import { t } from '@lingui/core/macro';
import { useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { AddressCorrection } from '@/components/AddressCorrection';
import { CommandForm } from '@/components/CommandForm';
import { CopyField } from '@/components/CopyField';
import { Panel } from '@/components/Page';
import { command } from '@/lib/api';
import { guestToken, keepGuestToken } from '@/lib/guest';
import { once } from '@/lib/intent';
import { keys } from '@/lib/keys';
import { useShop } from '@/lib/shop';

export function GuestDetails({ id }: { id: string }): ReactNode {
  const client = useQueryClient();
  const { sendsMail } = useShop();
  const refresh = (): Promise<void> => client.invalidateQueries({ queryKey: keys.orders });
  async function correct(email: string): Promise<void> {
    const { token } = await once<{ token?: string }>(`address:${id}`, `/api/orders/${id}/address`, { email });
    if (token) keepGuestToken(id, token);
    await refresh();
  }
  const forget = (): void => {
    keepGuestToken(id, undefined);
    window.location.assign('/');
  };
  const forgetting = { question: t`Have you kept the link?`, consequence: t`Without it, you cannot open this order again.`, yes: t`Yes, forget it`, no: t`Back` };
  const erasing = {
    question: t`Erase your name and address?`,
    consequence: t`Your tickets and this link stay valid, and invoices are kept. You get no more mail, not even if the show is cancelled.`,
    yes: t`Yes, erase`,
    no: t`Back`,
  };
  return (
    <Panel>
      <CopyField label={t`Link`} hint={t`Whoever has this link can take the tickets.`} value={`${window.location.origin}/orders/${id}#guest=${guestToken()}`} />
      <CommandForm label={t`Forget this order on this device`} look="plain" fields={[]} confirm={forgetting} run={() => Promise.resolve(forget())} />
      {sendsMail && <AddressCorrection run={correct} />}
      <CommandForm label={t`Erase my details`} look="danger" fields={[]} confirm={erasing} run={() => command('DELETE', `/api/orders/${id}/contact`, {}).then(refresh)} done={t`Your details are erased.`} />
    </Panel>
  );
}
