// How the amount that is due comes about.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { money } from '@/lib/format';
import { useCurrency } from '@/lib/session';
import css from '../OrderView.module.css';
import type { Quote } from './api';

export type Line = [name: string, amount: number];

export function QuoteLines({
  quote,
  isExchange,
}: {
  quote: Quote;
  isExchange: boolean;
}): ReactNode {
  const { total, credit, fee, due, excess, giftCards } = quote;
  const fromCards = giftCards.reduce((sum, { amount }) => sum + amount, 0);
  const deductions: Line[] = [
    [t`Your old tickets`, -(credit + fee)],
    [t`Exchange fee`, fee],
    [t`From gift cards`, -fromCards],
  ];
  const lines = deductions.filter(([, amount]) => amount !== 0);
  if (lines.length > 0) lines.unshift([isExchange ? t`New tickets` : t`Total`, total]);
  return (
    <MoneyLines lines={lines} sum={excess > 0 ? [t`Goes back to you`, excess] : [t`To pay`, due]} />
  );
}

export function MoneyLines({ lines, sum }: { lines: Line[]; sum: Line }): ReactNode {
  const currency = useCurrency();
  return (
    <dl className={css.quote} aria-live="polite">
      {[...lines, sum].map(([name, amount]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{money(amount, currency)}</dd>
        </div>
      ))}
    </dl>
  );
}
