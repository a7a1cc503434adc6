// The categories that a show needs for a drawing.
import { t } from '@lingui/core/macro';
import { ApiError } from '@/lib/api';
import { inOwnOrder } from '@/lib/categories';
import type { Currency } from '@/lib/format';
import { readPrice } from '@/lib/price';
import { isSameName, type ShowCategory } from '../api';
import { categoriesOf, type Drawing } from './drawing';

export interface Need {
  name: string;
  capacity?: number; // of all standing areas with this name
}

export const priceField = (category: string): string => `price of ${category}`;

export const categoryNamed = (categories: ShowCategory[], name: string): ShowCategory | undefined =>
  categories.find((each) => isSameName(each.name, name));

export function needsOf(drawing: Drawing): Need[] {
  const standing: Required<Need>[] = [];
  for (const { text, capacity = 1 } of drawing.filter(({ kind }) => kind === 'standing')) {
    const same = standing.find(({ name }) => isSameName(name, text));
    if (same) same.capacity += capacity;
    else standing.push({ name: text, capacity });
  }
  return [...categoriesOf(drawing).map((name) => ({ name })), ...standing];
}

/** A capacity can also be changed among the prices, so a lone standing area shows the show's. */
export function withCapacities(drawing: Drawing, categories: ShowCategory[]): Drawing {
  const standing = drawing.filter(({ kind }) => kind === 'standing');
  return drawing.map((piece) => {
    const alike = standing.filter(({ text }) => isSameName(text, piece.text));
    const capacity = categoryNamed(categories, piece.text)?.capacity;
    return alike.length === 1 && alike[0] === piece && capacity ? { ...piece, capacity } : piece;
  });
}

/**
 * The show's categories with what `drawing` adds or changes since `before`, or undefined if they
 * stay as they are. Throws an error for the seller.
 */
export function categoriesFor(
  categories: ShowCategory[],
  { before, drawing }: { before: Drawing; drawing: Drawing },
  prices: ReadonlyMap<string, string>,
  currency: Currency,
): object[] | undefined {
  const [needs, former] = [needsOf(drawing), needsOf(before)];
  for (const { name, capacity } of needs) {
    const other =
      categoryNamed(categories, name) ?? needs.find((each) => isSameName(each.name, name));
    if ((other?.capacity === undefined) !== (capacity === undefined))
      throw new Error(
        t`“${name}” cannot be both numbered seats and standing places. Give one of them another name.`,
      );
  }
  const added = needs
    .filter(({ name }) => !categoryNamed(categories, name))
    .map((need) => ({ ...need, price: readPrice(prices.get(need.name) ?? '', currency) }));
  const unpriced = added
    .filter(({ price }) => price === null)
    .map(({ name }) => ({
      field: priceField(name),
      message: t`Enter a price for ${{ category: name }}.`,
    }));
  if (unpriced.length > 0) throw new ApiError(400, unpriced, 0);
  const own = inOwnOrder(categories);
  const kept = own.map((category) => {
    const [capacity, was] = [needs, former].map(
      (all) => all.find(({ name }) => isSameName(name, category.name))?.capacity,
    );
    return capacity === undefined || capacity === was ? category : { ...category, capacity };
  });
  return added.length > 0 || kept.some((each, i) => each !== own[i])
    ? [...kept, ...added]
    : undefined;
}
