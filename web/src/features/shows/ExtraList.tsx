// Chooses extras and a donation, online and at the box office.
import { plural, t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Field } from '@/components/Field';
import { fieldErrors } from '@/components/Notice';
import { formatCount, money } from '@/lib/format';
import { signOf } from '@/lib/price';
import { useCurrency } from '@/lib/session';
import type { ShowCategory } from './api';
import { chosenAmong, type ExtraChoice, typedFor } from './extras';
import { priceToPay } from './prices';
import css from './shows.module.css';
import { Stepper } from './Stepper';

const quantity_max = 100;

interface Props {
  extras: ShowCategory[];
  choice: ExtraChoice;
  error?: unknown;
  onChange: (choice: ExtraChoice) => void;
}

export function ExtraList({ extras, choice, error, onChange }: Props): ReactNode {
  const currency = useCurrency();
  const line = (extra: ShowCategory): ReactNode => {
    const { name, price, available: left = quantity_max } = extra;
    const typed = typedFor(choice, extra);
    const set = (text: string): void => onChange({ ...choice, [name]: text });
    if (extra.donation) {
      const hint =
        price > 0
          ? t`An optional donation. We suggest ${{ amount: money(price, currency) }}.`
          : t`An optional donation.`;
      const errors = fieldErrors(
        error,
        `extras[${chosenAmong(extras, choice).indexOf(extra)}].amount`,
      );
      return (
        <li key={name}>
          <Field
            label={name}
            hint={hint}
            affix={signOf(currency)}
            inputMode="decimal"
            autoComplete="off"
            value={typed}
            errors={errors}
            onChange={({ target }) => set(target.value)}
          />
        </li>
      );
    }
    return (
      <li key={name} className={css.line}>
        <div>
          <strong dir="auto">{`${name} · ${priceToPay(extra) === 0 ? t`Free` : money(priceToPay(extra), currency)}`}</strong>
          {typeof extra.taxRate === 'number' && extra.taxRate > 0 && (
            <p className={css.small}>{t`Includes ${{ rate: formatCount(extra.taxRate) }}% VAT.`}</p>
          )}
          {left < quantity_max && (
            <p className={css.small}>
              {left === 0
                ? t`Sold out`
                : plural({ count: left }, { one: '# left', other: '# left' })}
            </p>
          )}
        </div>
        <Stepper
          isExtra
          category={name}
          value={Number(typed)}
          most={Math.max(Number(typed), Math.min(left, quantity_max))}
          onChange={(count) => set(String(count))}
        />
      </li>
    );
  };
  return <ul className={css.stack}>{extras.map(line)}</ul>;
}
