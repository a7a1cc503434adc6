// What a buyer pays for a ticket, and what that includes.
import { plural, t } from '@lingui/core/macro';
import { type Currency, formatCount, money } from '@/lib/format';
import type { Show, ShowCategory } from './api';

/** With fee and tax, and without a code. */
export const fullPriceOf = ({ totalPrice, price }: ShowCategory): number => totalPrice ?? price;

export const priceToPay = (category: ShowCategory): number => category.codePrice ?? fullPriceOf(category);

const whole_rate = 100_000; // a rate has three decimals

/** What an order of these categories and quantities costs. Added tax is rounded once for each rate. */
export function totalOf({ taxRate }: Pick<Show, 'taxRate'>, lines: [ShowCategory, number][], { decimals }: Currency): number {
  const unit = 10 ** decimals;
  const sums = new Map<number, number>(); // by the rate that is added
  for (const [category, count] of lines) {
    const rate = category.netPrice === undefined ? 0 : Math.round((category.taxRate ?? taxRate ?? 0) * 1000);
    sums.set(rate, (sums.get(rate) ?? 0) + Math.round((category.netPrice ?? priceToPay(category)) * unit) * count);
  }
  return [...sums].reduce((sum, [rate, minor]) => sum + minor + Math.round((minor * rate) / whole_rate), 0) / unit;
}

export function returnText({ returnHoursBefore: hours, returnFee = 0 }: Pick<Show, 'returnHoursBefore' | 'returnFee'>, currency: Currency): string | null {
  if (hours === undefined) return null;
  const until = hours === 0 ? t`You can return tickets until the start.` : plural({ count: hours }, { one: 'You can return tickets until # hour before the start.', other: 'You can return tickets until # hours before the start.' });
  return returnFee > 0 ? `${until} ${t`A fee of ${{ fee: money(returnFee, currency) }} is kept for each.`}` : until;
}

export function exchangeText({ exchangeHoursBefore: hours, exchangeFee = 0 }: Pick<Show, 'exchangeHoursBefore' | 'exchangeFee'>, currency: Currency): string | null {
  if (hours === undefined) return null;
  const until = hours === 0 ? t`You can exchange tickets until the start.` : plural({ count: hours }, { one: 'You can exchange tickets until # hour before the start.', other: 'You can exchange tickets until # hours before the start.' });
  return exchangeFee > 0 ? `${until} ${t`A fee of ${{ fee: money(exchangeFee, currency) }} is kept for each.`}` : until;
}

/** The fee is named with its tax, as the order names it. */
export function includedText({ taxRate, taxIncluded = true, bookingFee = 0 }: Pick<Show, 'taxRate' | 'taxIncluded' | 'bookingFee'>, currency: Currency): string | null {
  const rate = formatCount(taxRate ?? 0);
  if (bookingFee === 0) return taxRate ? t`Prices include ${rate}% VAT.` : null;
  const unit = 10 ** currency.decimals;
  const added = taxIncluded ? 0 : Math.round((taxRate ?? 0) * 1000);
  const fee = money(Math.round((Math.round(bookingFee * unit) * (whole_rate + added)) / whole_rate) / unit, currency);
  return taxRate ? t`Prices include ${rate}% VAT and a ${fee} booking fee.` : t`Prices include a ${fee} booking fee.`;
}
