// The categories that a show needs for a drawing.
import { t } from '@lingui/core/macro';
import { inOwnOrder } from '@/lib/categories';
import type { Currency } from '@/lib/format';
import { isSameName, type ShowCategory, type Staged } from '../api';
import { withPrices } from '../newPrices';
import { categoriesOf, type Drawing } from './drawing';

export interface Need {
  name: string;
  capacity?: number; // of all standing areas with this name
}

const categoryNamed = (categories: ShowCategory[], name: string): ShowCategory | undefined =>
  categories.find((each) => isSameName(each.name, name));

function needsOf(drawing: Drawing): Need[] {
  const standing: Required<Need>[] = [];
  for (const { text, capacity = 1 } of drawing.filter(({ kind }) => kind === 'standing')) {
    const same = standing.find(({ name }) => isSameName(name, text));
    if (same) same.capacity += capacity;
    else standing.push({ name: text, capacity });
  }
  return [...categoriesOf(drawing).map((name) => ({ name })), ...standing];
}

/** A capacity can also be changed among the prices, so a lone standing area shows the show's. */
export function withCategories(drawing: Drawing, categories: ShowCategory[]): Drawing {
  const standing = drawing.filter(({ kind }) => kind === 'standing');
  return drawing.map((piece) => {
    const category = piece.kind === 'standing' && categoryNamed(categories, piece.text);
    if (!category) return piece;
    const isAlone = standing.every(
      (other) => other === piece || !isSameName(other.text, piece.text),
    );
    return {
      ...piece,
      soldAs: category.name,
      capacity: (isAlone && category.capacity) || piece.capacity,
    };
  });
}

/** The new name of each category whose standing areas have all been renamed, by its present name. */
function renamesIn(drawing: Drawing, categories: ShowCategory[]): Map<string, string> {
  const renames = new Map<string, string>();
  const names = needsOf(drawing).map(({ name }) => name);
  for (const { soldAs, text } of drawing) {
    if (
      soldAs === undefined ||
      !categoryNamed(categories, soldAs) ||
      categoryNamed(categories, text)
    )
      continue;
    const isUsed = (name: string, among: Iterable<string>): boolean =>
      [...among].some((each) => isSameName(each, name));
    if (!renames.has(soldAs) && !isUsed(soldAs, names) && !isUsed(text, renames.values()))
      renames.set(soldAs, text);
  }
  return renames;
}

/** Those that the show does not have yet. */
export function newNeeds(drawing: Drawing, categories: ShowCategory[]): Need[] {
  const renamed = [...renamesIn(drawing, categories).values()];
  return needsOf(drawing).filter(
    ({ name }) =>
      !categoryNamed(categories, name) && !renamed.some((each) => isSameName(each, name)),
  );
}

/** Each is the show's whole list of categories, or undefined if that step changes nothing. */
export interface CategorySteps {
  /** The plan needs its seated categories, which sell nothing without it. */
  beforePlan: object[] | undefined;
  /** Standing places change only once the plan has been accepted. */
  afterPlan: object[] | undefined;
}

/** What `drawing` adds or changes since `before`. Throws an error for the seller. */
export function categorySteps(
  { categories, status }: Pick<Staged, 'categories' | 'status'>,
  { before, drawing }: { before: Drawing; drawing: Drawing },
  prices: ReadonlyMap<string, string>,
  currency: Currency,
): CategorySteps {
  const [needs, former, renames] = [
    needsOf(drawing),
    needsOf(before),
    renamesIn(drawing, categories),
  ];
  for (const { name, capacity } of needs) {
    const other =
      categoryNamed(categories, name) ?? needs.find((each) => isSameName(each.name, name));
    if ((other?.capacity === undefined) !== (capacity === undefined))
      throw new Error(
        t`“${name}” cannot be both numbered seats and standing places. Give one of them another name.`,
      );
  }
  const added = withPrices(newNeeds(drawing, categories), prices, currency);

  const own = inOwnOrder(categories);
  const capacityIn = (all: Need[], wanted: string): number | undefined =>
    all.find(({ name }) => isSameName(name, wanted))?.capacity;
  const kept = own.flatMap((category): object[] => {
    const [name, sharesWith] = [renames.get(category.name), renames.get(category.sharesWith ?? '')];
    if (sharesWith) return [{ ...category, sharesWith }];
    const [capacity, was] = [
      capacityIn(needs, name ?? category.name),
      capacityIn(former, category.name),
    ];
    if (name) return [{ ...category, name, formerName: category.name, capacity }];
    if (capacity === was) return [category];
    const canGo = status === 'draft' && own.every((other) => other.sharesWith !== category.name);
    return capacity === undefined && canGo ? [] : [{ ...category, capacity: capacity ?? 0 }];
  });
  const [seated, standing] = [
    added.filter(({ capacity }) => !capacity),
    added.filter(({ capacity }) => capacity),
  ];
  const isChanged = standing.length > 0 || own.some((each, i) => each !== kept[i]);
  return {
    beforePlan: seated.length > 0 ? [...own, ...seated] : undefined,
    afterPlan: isChanged ? [...kept, ...seated, ...standing] : undefined,
  };
}
