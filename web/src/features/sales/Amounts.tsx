// The money of one sale or of all sales. Chargebacks, debts and cover are shown only if there are any.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Figures } from '@/components/Figures';
import type { Sale } from '@/lib/schema';

const amountNames = () => ({
  sales: t`Sales`,
  fees: t`Fees`,
  refunds: t`Refunds`,
  disputes: t`Chargebacks`,
  owed: t`Owed to buyers`,
  covered: t`Resale cover`,
  moved: t`Gift cards and exchanges`,
  net: t`Net`,
});

const names = ['sales', 'fees', 'refunds', 'disputes', 'owed', 'covered', 'moved', 'net'] as const;
const always_shown = ['sales', 'fees', 'refunds', 'net'];

export function Amounts({ amounts: given, large }: { amounts: Record<Exclude<(typeof names)[number], 'moved'>, number> & { moved?: number }; large?: boolean }): ReactNode {
  const amounts = { moved: 0, ...given };
  const shown = names.filter((name) => amounts[name] !== 0 || always_shown.includes(name));
  return <Figures endsInSum large={large} figures={shown.map((name) => [amountNames()[name], amounts[name]])} />;
}

/** A basket or a gift card earns nothing itself, so it has no fees and no net amount. */
export function PaidAmounts({ sale: { total, refunded, disputed, owed, giftCard } }: { sale: Sale }): ReactNode {
  const { refunds, disputes, owed: debt } = amountNames();
  const returned = ([[refunds, refunded], [disputes, disputed], [debt, owed]] as const).filter(([, amount]) => amount !== 0);
  if (!giftCard) return <Figures figures={[[t`Charged`, total], ...returned]} />;
  return <Figures endsInSum figures={[[t`Value`, giftCard.value], ...returned, [t`Left on the card`, giftCard.balance]]} />;
}
