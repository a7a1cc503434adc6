// What a buyer pays for a ticket, and what that includes.
import { t } from '@lingui/core/macro';
import { type Currency, formatCount, money } from '@/lib/format';
import type { Show, ShowCategory } from './api';

/** With fee and tax, and without a code. */
export const fullPriceOf = ({ totalPrice, price }: ShowCategory): number => totalPrice ?? price;

export const priceToPay = (category: ShowCategory): number => category.codePrice ?? fullPriceOf(category);

const whole_rate = 100_000; // a rate has three decimals

/** The fee is named with its tax, as the order names it. */
export function includedText({ taxRate, taxIncluded = true, bookingFee = 0 }: Pick<Show, 'taxRate' | 'taxIncluded' | 'bookingFee'>, currency: Currency): string | null {
  const rate = formatCount(taxRate ?? 0);
  if (bookingFee === 0) return taxRate ? t`Prices include ${rate}% VAT.` : null;
  const unit = 10 ** currency.decimals;
  const added = taxIncluded ? 0 : Math.round((taxRate ?? 0) * 1000);
  const fee = money(Math.round((Math.round(bookingFee * unit) * (whole_rate + added)) / whole_rate) / unit, currency);
  return taxRate ? t`Prices include ${rate}% VAT and a ${fee} booking fee.` : t`Prices include a ${fee} booking fee.`;
}
