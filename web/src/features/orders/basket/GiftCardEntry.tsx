// Takes the code of a gift card, and lists the cards that help to pay.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { CommandForm } from '@/components/CommandForm';
import { gift_cards_per_basket_max, giftCardField, plainCode } from '@/components/giftCardField';
import { fieldErrors } from '@/components/Notice';
import office from '@/components/office.module.css';
import { announce } from '@/lib/announce';
import { ApiError } from '@/lib/api';
import type { GiftCardUse } from '@/lib/basket';
import { money } from '@/lib/format';
import { readPrice, signOf } from '@/lib/price';
import { useCurrency } from '@/lib/session';
import css from '../OrderView.module.css';
import { type Parts, quote, type Quote } from './api';

interface Props {
  parts: Parts;
  uses: Quote['giftCards'] | undefined;
  error: unknown; // of the quote or the payment
  startsOpen: boolean;
  onChange: (giftCards: GiftCardUse[]) => void;
}

export function GiftCardEntry({ parts, uses, error, startsOpen, onChange }: Props): ReactNode {
  const currency = useCurrency();
  const [isOpen, setOpen] = useState(startsOpen);
  const { giftCards } = parts;

  // A code joins the list only once it is accepted, because the server counts every wrong one.
  async function add({ code = '', amount = '' }: Record<string, string>): Promise<void> {
    const all = [
      ...giftCards,
      { code: code.trim(), amount: Number(readPrice(amount, currency)) || undefined },
    ];
    await quote({ ...parts, giftCards: all }).catch((refusal: unknown) => {
      throw atForm(refusal, giftCards.length);
    });
    onChange(all);
    setOpen(false);
    announce(t`The gift card is applied.`);
  }
  const checkAmount = (text: string): string | undefined =>
    text.trim() === '' || Number(readPrice(text, currency)) > 0
      ? undefined
      : t`Enter an amount, or leave this empty.`;
  const fields = [
    { ...giftCardField(giftCards.map(({ code }) => code)), autoFocus: true },
    {
      name: 'amount',
      label: t`Amount to use (optional)`,
      inputMode: 'decimal' as const,
      affix: signOf(currency),
      check: checkAmount,
    },
  ];
  return (
    <div className={office.stack}>
      {giftCards.map((card, position) => {
        const name = t`Gift card ending in ${{ digits: plainCode(card.code).slice(-4) }}`;
        const use = uses?.[position];
        return (
          <div key={card.code} className={office.line}>
            <div>
              <strong>{name}</strong>
              {use && (
                <p
                  className={office.small}
                >{t`${{ amount: money(use.amount, currency) }} is used, and ${{ rest: money(use.balance - use.amount, currency) }} stays on it.`}</p>
              )}
              {fieldErrors(error, `giftCards[${position}]`).map((message) => (
                <p key={message} role="alert" className={office.lost}>
                  {message}
                </p>
              ))}
            </div>
            <Button
              look="quiet"
              aria-label={t`Remove ${name}`}
              onClick={() => onChange(giftCards.filter((each) => each !== card))}
            >{t`Remove`}</Button>
          </div>
        );
      })}
      {giftCards.length < gift_cards_per_basket_max && (
        <div className={css.options}>
          <Button look="quiet" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            {giftCards.length > 0 ? t`Use another gift card` : t`Use a gift card`}
          </Button>
        </div>
      )}
      {isOpen && (
        <CommandForm label={t`Apply the gift card`} look="plain" fields={fields} run={add} />
      )}
    </div>
  );
}

/** The same refusal, with what it says of the new card at the form's fields. */
function atForm(error: unknown, position: number): unknown {
  if (!(error instanceof ApiError)) return error;
  const own = `giftCards[${position}]`;
  const names: Record<string, string> = {
    [own]: 'code',
    [`${own}.code`]: 'code',
    [`${own}.amount`]: 'amount',
    due: 'amount',
  };
  const entries = error.errors.map((entry) => ({ ...entry, field: names[entry.field ?? ''] }));
  return new ApiError(error.status, entries, error.retryAfterMs);
}
