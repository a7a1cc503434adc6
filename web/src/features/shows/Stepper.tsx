// A number of tickets, between a minus and a plus. It can also be typed.
import { t } from '@lingui/core/macro';
import css from './shows.module.css';

interface Props {
  category: string;
  isExtra?: boolean;
  value: number;
  most: number;
  onChange: (value: number) => void;
}

export function Stepper({ category, isExtra, value, most, onChange }: Props) {
  const set = (wanted: number) => onChange(Math.max(0, Math.min(most, wanted)));
  // At a limit a button is only marked as disabled, so that it keeps the focus.
  return (
    <div className={css.stepper}>
      <button type="button" aria-label={t`One fewer: ${category}`} aria-disabled={value === 0} onClick={() => set(value - 1)}>
        −
      </button>
      <input
        aria-label={isExtra ? t`Quantity: ${category}` : t`Number of tickets: ${category}`}
        inputMode="numeric"
        autoComplete="off"
        disabled={most === 0}
        value={value}
        onFocus={(event) => event.target.select()}
        onChange={(event) => set(Number(event.target.value.replace(/\D/g, '')))}
      />
      <button type="button" aria-label={t`One more: ${category}`} aria-disabled={value === most} onClick={() => set(value + 1)}>
        +
      </button>
    </div>
  );
}
