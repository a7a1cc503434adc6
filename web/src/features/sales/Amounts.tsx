// The money of one sale or of all sales. Chargebacks and debts are shown only if there are any.
import type { ReactNode } from 'react';
import { money } from '@/lib/format';
import { payoutTexts } from '@/lib/payoutTexts';
import { useCurrency } from '@/lib/session';
import css from './sales.module.css';

const names = ['sales', 'fees', 'refunds', 'disputes', 'owed', 'net'] as const;

export function Amounts({ amounts }: { amounts: Record<(typeof names)[number], number> }): ReactNode {
  const currency = useCurrency();
  const shown = names.filter((name) => amounts[name] !== 0 || (name !== 'disputes' && name !== 'owed'));
  return (
    <dl className={css.amounts}>
      {shown.map((name) => (
        <div key={name}>
          <dt>{payoutTexts.amounts[name]}</dt>
          <dd>{money(amounts[name], currency)}</dd>
        </div>
      ))}
    </dl>
  );
}
