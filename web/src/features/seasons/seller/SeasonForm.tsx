// Creates or edits a season: its name, its dates and a price for each category.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { binder } from '@/components/bind';
import { Button } from '@/components/Button';
import { Check } from '@/components/Check';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice, fieldErrors } from '@/components/Notice';
import css from '@/components/office.module.css';
import { TextArea } from '@/components/TextArea';
import { command } from '@/lib/api';
import { money } from '@/lib/format';
import { newKey } from '@/lib/intent';
import { inField, signOf, tidyPrice } from '@/lib/price';
import type { Schemas } from '@/lib/schema';
import { useSeller } from '@/lib/seller';
import { useCurrency } from '@/lib/session';
import { type Season, type SeasonDetails, seasons_key } from './api';
import { SeasonDates } from './SeasonDates';
import { useSinglePrices } from './useSinglePrices';

interface Props {
  season?: SeasonDetails;
  onSaved?: (season: Season) => void;
}

export function SeasonForm({ season, onSaved }: Props): ReactNode {
  const client = useQueryClient();
  const currency = useCurrency();
  const { organisation } = useSeller();
  const [id] = useState(() => season?.id ?? newKey().slice(0, 24));
  const [texts, setTexts] = useState({
    name: season?.name ?? '',
    description: season?.description ?? '',
  });
  const [onSale, setOnSale] = useState(season?.onSale ?? true);
  const [showIds, setShowIds] = useState(season?.showIds ?? []);
  const [typed, setTyped] = useState<ReadonlyMap<string, string>>(
    () =>
      new Map(
        season?.prices.map(({ category, price }) => [
          category,
          inField(price.toFixed(currency.decimals)),
        ]),
      ),
  );
  const singles = useSinglePrices(showIds);
  const priced = [...typed].filter(([, text]) => text.trim());
  // A category with a price stays, also if a chosen date lacks it. The server then says so.
  const categories = [...new Set([...singles.keys(), ...priced.map(([category]) => category)])];
  const form: Schemas['SeasonForm'] = {
    ...texts,
    onSale,
    showIds,
    prices: categories.flatMap((category) => {
      const text = typed.get(category)?.trim();
      return text ? { category, price: tidyPrice(text, currency) } : [];
    }),
  };
  const save = useMutation({
    mutationFn: (body: Schemas['SeasonForm']) =>
      command<Season>('PUT', `/api/seasons/${id}`, {
        body,
        organisation,
        idempotencyKey: newKey(),
      }),
    onSuccess: () => client.invalidateQueries({ queryKey: seasons_key }),
  });
  const { error, variables: sent } = save;
  const errorsAt = (fields: string[]): string[] =>
    fields.flatMap((field) => fieldErrors(error, field));
  const dateFields = ['showIds', ...(sent?.showIds.map((_, i) => `showIds[${i}]`) ?? [])];
  const fieldsOf = (category: string): string[] => {
    const price = `prices[${sent?.prices.findIndex((each) => each.category === category) ?? -1}]`;
    return [price, `${price}.price`, `${price}.category`];
  };
  const priceField = (category: string): ReactNode => {
    const single = singles.get(category);
    return (
      <Field
        key={category}
        label={t`Price of ${category}`}
        hint={
          single !== undefined &&
          t`Single tickets for these dates: ${{ amount: money(single, currency) }}`
        }
        affix={signOf(currency)}
        inputMode="decimal"
        autoComplete="off"
        value={typed.get(category) ?? ''}
        errors={errorsAt(fieldsOf(category))}
        onChange={({ target }) => setTyped(new Map(typed).set(category, target.value))}
      />
    );
  };
  const bind = binder(texts, setTexts, error);
  return (
    <Form
      label={t`Season`}
      error={error}
      onSubmit={() => save.mutate(form, { onSuccess: onSaved })}
    >
      <div className={css.narrow}>
        <Field label={t`Name`} dir="auto" {...bind('name')} />
        <TextArea label={t`Description`} hint={t`Optional.`} {...bind('description')} />
      </div>
      <SeasonDates
        saved={season?.nights ?? []}
        chosen={showIds}
        errors={errorsAt(dateFields)}
        onChange={setShowIds}
      />
      <div className={css.stack}>
        <h2>{t`Prices`}</h2>
        <p className="soft">{t`Each price is for one place on all dates, with tax and fees. A category without a price is not offered.`}</p>
        {categories.length === 0 && <p>{t`Choose dates that have a category in common.`}</p>}
        <div className={css.fields}>{categories.map(priceField)}</div>
      </div>
      <Check
        checked={onSale}
        onChange={({ target }) => setOnSale(target.checked)}
      >{t`Sell it online too, and not only at the box office and by renewal`}</Check>
      <ErrorNotice
        error={error}
        fields={[...Object.keys(texts), ...dateFields, ...categories.flatMap(fieldsOf)]}
      />
      <div className={css.row}>
        <Button type="submit" look="primary" busy={save.isPending}>
          {season ? t`Save changes` : t`Create the season`}
        </Button>
        <p role="status">
          {save.isSuccess && JSON.stringify(sent) === JSON.stringify(form) && t`Saved.`}
        </p>
      </div>
    </Form>
  );
}
