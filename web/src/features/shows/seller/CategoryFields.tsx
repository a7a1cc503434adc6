// The categories in the form of a show.
import { t } from '@lingui/core/macro';
import { useId } from 'react';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { fieldErrors } from '@/components/Notice';
import { Select } from '@/components/Select';
import { signOf } from '@/lib/price';
import { useCurrency } from '@/lib/session';
import type { ShowCategory } from '../api';
import css from '../shows.module.css';
import { type TypeEdits, TypeFields } from './TypeFields';

const shared = 'shared:';

export interface CategoryDraft {
  name: string;
  price: string;
  capacity: string | null;
  sharesWith: string;
  hidden: boolean;
  isFixed: boolean; // it is published or has seats, so it cannot be removed or get other places
  storedName?: string; // absent for a new one
  stored?: ShowCategory;
  rules?: TypeEdits;
}

interface Props {
  categories: CategoryDraft[];
  error: unknown;
  onChange: (categories: CategoryDraft[]) => void;
}

/** A further price is mostly for the same places, as a child's is. It must not enlarge the hall unasked. */
function newCategory(categories: CategoryDraft[]): CategoryDraft {
  const owners = categories.filter(({ name, sharesWith }) => name && !sharesWith);
  const owner = owners.find(({ capacity, hidden }) => capacity === null && !hidden) ?? owners.find(({ hidden }) => !hidden) ?? owners[0];
  return { name: '', price: '', capacity: owner ? null : '100', sharesWith: owner?.name ?? '', hidden: false, isFixed: false };
}

export function CategoryFields({ categories, error, onChange }: Props) {
  const currency = useCurrency();
  const hintId = useId();
  return (
    <div className={css.stack}>
      <h2>{t`Categories and prices`}</h2>
      <p className={css.small}>{t`For general admission, add a category with a capacity. Seated categories can also come with the seats. A price of 0 makes tickets free.`}</p>
      <p id={hintId} className={css.small}>{t`Only the box office and buyers with a promo code for it can order a hidden category.`}</p>
      {categories.map((category, i) => {
        const { name, price, capacity, sharesWith, hidden, isFixed } = category;
        const follow = (other: CategoryDraft, newName = name) => (name && other.sharesWith === name ? { ...other, sharesWith: newName } : other);
        const set = (change: Partial<CategoryDraft>) => onChange(categories.map((each) => (each === category ? { ...each, ...change } : follow(each, change.name))));
        const errors = (field: string) => fieldErrors(error, `categories[${i}].${field}`);
        const owners = categories.filter((each) => each !== category && each.name && !each.sharesWith);
        return (
          <fieldset key={i} className={css.group}>
            <legend>{t`Category ${{ number: i + 1 }}`}</legend>
            <Field label={t`Name`} value={name} errors={errors('name')} onChange={(event) => set({ name: event.target.value })} />
            <Field label={t`Price`} value={price} affix={signOf(currency)} inputMode="decimal" errors={errors('price')} onChange={(event) => set({ price: event.target.value })} />
            <Select
              label={t`Places`}
              hint={sharesWith ? t`It adds no places.` : undefined}
              disabled={isFixed}
              value={sharesWith ? shared + sharesWith : capacity === null ? 'seated' : 'standing'}
              options={[['standing', t`General admission`], ['seated', t`Numbered seats`], ...owners.map((each): [string, string] => [shared + each.name, t`Same as ${{ name: each.name }}`])]}
              onChange={(kind) => set({ capacity: kind === 'standing' ? '100' : null, sharesWith: kind.startsWith(shared) ? kind.slice(shared.length) : '' })}
            />
            {capacity !== null && <Field label={t`Capacity`} hint={categories.length > 1 && t`In addition to the other categories.`} value={capacity} inputMode="numeric" errors={errors('capacity')} onChange={(event) => set({ capacity: event.target.value })} />}
            <label className={css.check}>
              <input type="checkbox" checked={hidden} aria-describedby={hintId} onChange={(event) => set({ hidden: event.target.checked })} />
              {t`Hidden`}
            </label>
            {!isFixed && (
              <Button look="quiet" onClick={() => onChange(categories.filter((each) => each !== category).map((each) => follow(each, '')))}>
                {t`Remove`}
              </Button>
            )}
            <TypeFields hasEntry stored={category.stored} edits={category.rules} errors={errors} onChange={(rules) => set({ rules })} />
          </fieldset>
        );
      })}
      <div>
        <Button onClick={() => onChange([...categories, newCategory(categories)])}>{t`Add a category`}</Button>
      </div>
    </div>
  );
}
