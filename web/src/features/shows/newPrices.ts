// The prices that a seller types for the categories that a seating plan adds to a show.
import { t } from '@lingui/core/macro';
import { ApiError } from '@/lib/api';
import type { Currency } from '@/lib/format';
import { readPrice } from '@/lib/price';

export const priceField = (category: string): string => `price of ${category}`;

/** Each category with its typed price. Throws an error that names those without one. */
export function withPrices<Category extends { name: string }>(
  categories: Category[],
  typed: ReadonlyMap<string, string>,
  currency: Currency,
): (Category & { price: ReturnType<typeof readPrice> })[] {
  const priced = categories.map((category) => ({
    ...category,
    price: readPrice(typed.get(category.name) ?? '', currency),
  }));
  const unpriced = priced
    .filter(({ price }) => price === null)
    .map(({ name }) => ({
      field: priceField(name),
      message: t`Enter a price for ${{ category: name }}.`,
    }));
  if (unpriced.length > 0) throw new ApiError(400, unpriced, 0);
  return priced;
}
