// The money of one sale or of all sales. Chargebacks, debts and cover are shown only if there are any.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Figures } from '@/components/Figures';

const amountNames = () => ({
  sales: t`Sales`,
  fees: t`Fees`,
  refunds: t`Refunds`,
  disputes: t`Chargebacks`,
  owed: t`Owed to buyers`,
  covered: t`Resale cover`,
  net: t`Net`,
});

const names = ['sales', 'fees', 'refunds', 'disputes', 'owed', 'covered', 'net'] as const;
const always_shown = ['sales', 'fees', 'refunds', 'net'];

export function Amounts({ amounts, large }: { amounts: Record<(typeof names)[number], number>; large?: boolean }): ReactNode {
  const shown = names.filter((name) => amounts[name] !== 0 || always_shown.includes(name));
  return <Figures endsInSum large={large} figures={shown.map((name) => [amountNames()[name], amounts[name]])} />;
}
