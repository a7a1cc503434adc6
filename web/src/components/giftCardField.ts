// The field for a gift card's code, for buyers and for staff.
import { t } from '@lingui/core/macro';
import type { CommandField } from './CommandForm';

export const gift_cards_per_basket_max = 5;

export const plainCode = (code = ''): string => code.replace(/[\s-]/g, '').toUpperCase();

/** `applied` are the codes that the basket has already. */
export function giftCardField(applied: string[] = []): CommandField {
  return {
    name: 'code',
    label: t`Gift card code`,
    autoComplete: 'off',
    autoCapitalize: 'characters',
    spellCheck: false,
    check: (text) => {
      if (plainCode(text) === '') return t`Enter the code of the gift card.`;
      return applied.map(plainCode).includes(plainCode(text))
        ? t`This card is in the list already.`
        : undefined;
    },
  };
}
