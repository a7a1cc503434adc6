// The extras and donations in the form of a show.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Button } from '@/components/Button';
import { Check } from '@/components/Check';
import { Field } from '@/components/Field';
import { fieldErrors } from '@/components/Notice';
import type { Currency } from '@/lib/format';
import { inField, signOf, tidyPrice } from '@/lib/price';
import { useCurrency } from '@/lib/session';
import type { ShowCategory, Staged } from '../api';
import css from '../shows.module.css';
import { type_fields, type TypeEdits, TypeFields } from './TypeFields';

const quota_max = 30_000;

export const extra_fields = ['name', 'price', 'capacity', 'taxRate', ...type_fields];

export interface ExtraDraft {
  name: string;
  price: string;
  capacity: string;
  taxRate: string;
  donation: boolean;
  hidden: boolean;
  stored?: ShowCategory;
  rules?: TypeEdits;
}

export const extraDraftsOf = ({ extras = [] }: Staged, { decimals }: Currency): ExtraDraft[] =>
  extras.map((stored) => ({
    name: stored.name,
    price: stored.donation && stored.price === 0 ? '' : inField(stored.price.toFixed(decimals)),
    capacity: stored.capacity === quota_max ? '' : String(stored.capacity),
    taxRate: inField(String(stored.taxRate ?? '')),
    donation: stored.donation ?? false,
    hidden: stored.hidden ?? false,
    stored,
  }));

export const extraBody = ({ stored, rules, ...draft }: ExtraDraft, currency: Currency): object => ({
  ...draft,
  ...rules,
  price: tidyPrice(draft.price, currency),
  formerName: stored?.name === draft.name ? undefined : stored?.name,
});

interface Props {
  extras: ExtraDraft[];
  isDraft: boolean;
  error: unknown;
  onChange: (extras: ExtraDraft[]) => void;
}

export function ExtraFields({ extras, isDraft, error, onChange }: Props): ReactNode {
  const currency = useCurrency();
  const add = (donation: boolean): void =>
    onChange([
      ...extras,
      { name: '', price: '', capacity: '', taxRate: '', donation, hidden: false },
    ]);
  return (
    <div className={css.stack}>
      <h2>{t`Extras and donations`}</h2>
      <p
        className={css.small}
      >{t`Buyers can add them to an order of tickets. They admit nobody and have no booking fee. To stop selling one after publication, hide it.`}</p>
      {extras.map((extra, i) => {
        const set = (change: Partial<ExtraDraft>): void =>
          onChange(extras.map((each) => (each === extra ? { ...each, ...change } : each)));
        const errors = (field: string): string[] => fieldErrors(error, `extras[${i}].${field}`);
        const bind = (name: 'name' | 'price' | 'capacity' | 'taxRate') => ({
          value: extra[name],
          errors: errors(name),
          onChange: ({ target }: { target: HTMLInputElement }) => set({ [name]: target.value }),
        });
        return (
          <fieldset key={i} className={css.group}>
            <legend>{extra.donation ? t`Donation` : t`Extra ${{ number: i + 1 }}`}</legend>
            <Field label={t`Name`} dir="auto" {...bind('name')} />
            <Field
              label={extra.donation ? t`Suggested amount` : t`Price`}
              affix={signOf(currency)}
              inputMode="decimal"
              {...bind('price')}
            />
            {!extra.donation && (
              <Field
                label={t`Quota`}
                hint={t`Empty: ${{ count: quota_max }}.`}
                inputMode="numeric"
                {...bind('capacity')}
              />
            )}
            {!extra.donation && (
              <Field
                label={t`Tax rate`}
                hint={t`Empty: as the show.`}
                affix="%"
                inputMode="decimal"
                {...bind('taxRate')}
              />
            )}
            <Check
              checked={extra.hidden}
              onChange={({ target }) => set({ hidden: target.checked })}
            >{t`Hidden`}</Check>
            {(isDraft || !extra.stored) && (
              <Button
                look="quiet"
                onClick={() => onChange(extras.filter((each) => each !== extra))}
              >{t`Remove`}</Button>
            )}
            <TypeFields
              hasEntry={false}
              stored={extra.stored}
              edits={extra.rules}
              errors={errors}
              onChange={(rules) => set({ rules })}
            />
          </fieldset>
        );
      })}
      <div className={css.row}>
        <Button onClick={() => add(false)}>{t`Add an extra`}</Button>
        <Button onClick={() => add(true)}>{t`Add a donation`}</Button>
      </div>
    </div>
  );
}
