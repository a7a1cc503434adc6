// Offers one or several tickets by a link.
import { t } from '@lingui/core/macro';
import { useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Check } from '@/components/Check';
import { CommandForm } from '@/components/CommandForm';
import { CopyField } from '@/components/CopyField';
import { Notice } from '@/components/Notice';
import { serial } from '@/lib/format';
import { once } from '@/lib/intent';
import { keys } from '@/lib/keys';
import type { Pass } from '@/lib/schema';
import { seatText } from '@/lib/seat';
import { useShop } from '@/lib/shop';

export function GiftForm({ pass, all }: { pass: Pass; all: Pass[] }): ReactNode {
  const client = useQueryClient();
  const { sendsMail } = useShop();
  const [ticketIds, setTicketIds] = useState([pass.id]);
  const [gift, setGift] = useState<{ token: string; email: string }>();
  const others = all.filter((each) => each.id !== pass.id && each.showId === pass.showId && each.status === 'valid' && !each.offeredAsGift && !each.beingRefunded);
  async function run({ email = '' }: Record<string, string>): Promise<void> {
    const { token } = await once<{ token: string }>(`gift:${pass.id}`, '/api/gifts', { ticketIds, email: email.trim() }).finally(() => client.invalidateQueries({ queryKey: keys.orders }));
    setGift({ token, email });
  }
  if (gift) {
    return (
      <Notice tone="good" outcome title={gift.email.trim() ? t`The link is on its way to ${{ email: gift.email }}.` : t`Send this link to the recipient.`}>
        <CopyField label={t`Link`} hint={t`Whoever has this link can take the tickets.`} value={`${window.location.origin}/gift#token=${gift.token}`} />
      </Notice>
    );
  }
  return (
    <>
      <p>{t`The recipient gets a link. You can withdraw the gift until it is accepted.`}</p>
      {others.map((each) => (
        <Check key={each.id} checked={ticketIds.includes(each.id)} onChange={({ target }) => setTicketIds(target.checked ? [...ticketIds, each.id] : ticketIds.filter((id) => id !== each.id))}>
          {t`Also give: ${{ ticket: seatText(each) || `${each.category ?? each.title} · ${each.reference ?? serial(each.id)}` }}`}
        </Check>
      ))}
      <CommandForm label={t`Create the link`} fields={sendsMail ? [{ name: 'email', label: t`Recipient’s e-mail`, hint: t`Leave it empty to send the link yourself.`, type: 'email', autoComplete: 'off' }] : []} run={run} />
    </>
  );
}
