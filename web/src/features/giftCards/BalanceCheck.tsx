// Tells anybody who has a gift card's code what is left on it.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { CommandForm } from '@/components/CommandForm';
import { giftCardField } from '@/components/giftCardField';
import { send } from '@/lib/api';
import { money } from '@/lib/format';
import { atField } from '@/lib/refusals';
import type { Schemas } from '@/lib/schema';
import { useCurrency } from '@/lib/session';

export function BalanceCheck(): ReactNode {
  const currency = useCurrency();
  const [balance, setBalance] = useState(0);
  async function run({ code = '' }: Record<string, string>): Promise<void> {
    const { data } = await send<Schemas['GiftCardBalance']>('POST', '/api/gift-cards/balances', {
      body: { code },
      own: false,
    }).catch((error: unknown) => {
      throw atField(error, 'code', ['unknown_gift_card']);
    });
    setBalance(data.balance);
  }
  return (
    <CommandForm
      label={t`Check the balance`}
      fields={[giftCardField()]}
      run={run}
      done={t`Balance: ${{ amount: money(balance, currency) }}`}
    />
  );
}
