// A seller's requests about its gift cards.
import type { UseQueryResult } from '@tanstack/react-query';
import { keys } from '@/lib/keys';
import { type Schemas, useOwn } from '@/lib/office';
import { useConfig } from '@/lib/session';

export const settings_path = '/api/seller/gift-cards';

/** A shop with payouts has no gift cards, so nothing is read there. */
export function useGiftCardSettings(): UseQueryResult<Schemas['GiftCardSettings']> {
  return useOwn(keys.orders, useConfig().connect ? undefined : settings_path);
}
