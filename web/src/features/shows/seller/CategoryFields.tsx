// The categories in the form of a show.
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { fieldErrors } from '@/components/Notice';
import { signOf } from '@/lib/price';
import { useCurrency } from '@/lib/session';
import { Select } from '../Select';
import css from '../shows.module.css';
import { sellerTexts } from './texts';

const words = sellerTexts.form;
const shared = 'shared:';

export interface CategoryDraft {
  name: string;
  price: string;
  capacity: string | null;
  sharesWith: string;
  isFixed: boolean; // it is published or has seats, so only price and capacity may change
}

interface Props {
  categories: CategoryDraft[];
  error: unknown;
  onChange: (categories: CategoryDraft[]) => void;
}

export function CategoryFields({ categories, error, onChange }: Props) {
  const currency = useCurrency();
  return (
    <div className={css.stack}>
      <h2>{words.categories}</h2>
      <p className={css.small}>{words.categoriesHint}</p>
      {categories.map((category, i) => {
        const { name, price, capacity, sharesWith, isFixed } = category;
        const follow = (other: CategoryDraft, newName = name) => (name && other.sharesWith === name ? { ...other, sharesWith: newName } : other);
        const set = (change: Partial<CategoryDraft>) => onChange(categories.map((each) => (each === category ? { ...each, ...change } : follow(each, change.name))));
        const errors = (field: string) => fieldErrors(error, `categories[${i}].${field}`);
        const owners = categories.filter((each) => each !== category && each.name && !each.sharesWith);
        return (
          <fieldset key={i} className={css.group}>
            <legend>{words.category(i + 1)}</legend>
            <Field label={words.name} value={name} readOnly={isFixed} errors={errors('name')} onChange={(event) => set({ name: event.target.value })} />
            <Field label={words.price} value={price} affix={signOf(currency)} inputMode="decimal" errors={errors('price')} onChange={(event) => set({ price: event.target.value })} />
            <Select
              label={words.places}
              disabled={isFixed}
              value={sharesWith ? shared + sharesWith : capacity === null ? 'seated' : 'standing'}
              options={[['standing', words.standing], ['seated', words.seated], ...owners.map((each): [string, string] => [shared + each.name, words.shared(each.name)])]}
              onChange={(kind) => set({ capacity: kind === 'standing' ? '100' : null, sharesWith: kind.startsWith(shared) ? kind.slice(shared.length) : '' })}
            />
            {capacity !== null && <Field label={words.capacity} value={capacity} inputMode="numeric" errors={errors('capacity')} onChange={(event) => set({ capacity: event.target.value })} />}
            {!isFixed && (
              <Button look="quiet" onClick={() => onChange(categories.filter((each) => each !== category).map((each) => follow(each, '')))}>
                {words.remove}
              </Button>
            )}
          </fieldset>
        );
      })}
      <div>
        <Button onClick={() => onChange([...categories, { name: '', price: '', capacity: '100', sharesWith: '', isFixed: false }])}>{words.add}</Button>
      </div>
    </div>
  );
}
