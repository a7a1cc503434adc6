// Amounts of money side by side, each under its name.
import type { ReactNode } from 'react';
import { money } from '@/lib/format';
import { useCurrency } from '@/lib/session';
import css from './Figures.module.css';

interface Props {
  figures: (readonly [name: string, amount: number])[];
  endsInSum?: boolean;
  large?: boolean;
}

export function Figures({ figures, endsInSum = false, large = false }: Props): ReactNode {
  const currency = useCurrency();
  return (
    <dl className={css.figures} data-sum={endsInSum} data-large={large}>
      {figures.map(([name, amount]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{money(amount, currency)}</dd>
        </div>
      ))}
    </dl>
  );
}
