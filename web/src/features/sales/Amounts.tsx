// The money of one sale or of all sales. Chargebacks and debts are shown only if there are any.
import type { ReactNode } from 'react';
import { Figures } from '@/components/Figures';
import { payoutTexts } from '@/lib/payoutTexts';

const names = ['sales', 'fees', 'refunds', 'disputes', 'owed', 'net'] as const;

export function Amounts({ amounts, large }: { amounts: Record<(typeof names)[number], number>; large?: boolean }): ReactNode {
  const shown = names.filter((name) => amounts[name] !== 0 || (name !== 'disputes' && name !== 'owed'));
  return <Figures endsInSum large={large} figures={shown.map((name) => [payoutTexts.amounts[name], amounts[name]])} />;
}
