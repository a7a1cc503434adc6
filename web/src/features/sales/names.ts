// What staff call a sale, which may also be a basket, a gift card or a whole season.
import { t } from '@lingui/core/macro';
import { occasionText, seasonText } from '@/lib/occasion';
import type { Sale } from '@/lib/schema';

export function nameOf({ orderNumber: id, basket, giftCard }: Sale): string {
  return basket ? t`Basket ${id}` : giftCard ? t`Gift card ${id}` : t`Order ${id}`;
}

/** A night of a season stands for all its nights. */
export function whatAndWhen({ season, show }: Sale): [what: string, when: string] {
  if (!season) return [show?.title ?? '', occasionText(show) ?? ''];
  return [season.name, seasonText(season.orderIds.length)];
}
