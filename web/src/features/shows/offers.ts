// The categories that a buyer can order, with or without a code, and how many places they have left.
import { numberOf } from '@/lib/categories';
import { type AvailabilityUpdate, isSameName, type Show, type ShowCategory } from './api';

export interface Offer extends ShowCategory {
  number: number;
  left: number;
  accessible: number;
  singlePrice?: number; // of a season: what its nights cost one by one
}

export const isPresale = ({ status, code }: Show): boolean => status === 'scheduled' && code?.presale === true;

export const takesCode = ({ codePrice }: ShowCategory): boolean => codePrice !== undefined;

/** The name of the category whose places it sells. */
export const quotaOf = ({ sharesWith, name }: ShowCategory): string => sharesWith ?? name;

/** Members are told of hidden categories too, but need a code to order them like anybody else. */
export function offersOf(show: Show, live: AvailabilityUpdate | undefined): Offer[] {
  const publicOnes = show.categories.filter(({ hidden }) => !hidden);
  // The live counts follow the public list. They do not fit a list from before a category was hidden.
  const counts = live?.categories.length === publicOnes.length ? live : undefined;
  return show.categories
    .map((category, position): Offer => {
      const counted = category.hidden ? publicOnes.findIndex((each) => quotaOf(each) === quotaOf(category)) : position;
      const left = counts?.categories[counted];
      const accessible = left === undefined ? category.accessible : counts?.accessible?.[counted];
      return { ...category, number: numberOf(category, position), left: left ?? category.available ?? 0, accessible: accessible ?? 0 };
    })
    .filter((offer) => offer.onSale !== false && (takesCode(offer) || !(offer.hidden || isPresale(show))));
}

/** The offers for the seats of a plan's category: those of the code first, and otherwise that category itself. */
export function offersFor(offers: Offer[], planned: string): Offer[] {
  const rank = (offer: Offer): number => (takesCode(offer) ? 0 : 2) + (offer.sharesWith ? 1 : 0);
  return offers.filter((offer) => offer.planLabel === planned || isSameName(quotaOf(offer), planned)).sort((a, b) => rank(a) - rank(b));
}
