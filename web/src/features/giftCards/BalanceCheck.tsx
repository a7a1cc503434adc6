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
  const [isTest, setTest] = useState(false);
  async function run({ code = '' }: Record<string, string>): Promise<void> {
    const { data } = await send<Schemas['GiftCardBalance']>('POST', '/api/gift-cards/balances', {
      body: { code },
      own: false,
    }).catch((error: unknown) => {
      throw atField(error, 'code', ['unknown_gift_card']);
    });
    setBalance(data.balance);
    setTest(data.test === true);
  }
  const left = t`Balance: ${{ amount: money(balance, currency) }}`;
  const warning = t`This is a test. It is not valid once the shop takes real money.`;
  return (
    <CommandForm
      label={t`Check the balance`}
      fields={[giftCardField()]}
      run={run}
      done={isTest ? `${left} · ${warning}` : left}
    />
  );
}
