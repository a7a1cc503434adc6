// The gift cards that a customer hands over, and what each of them pays.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Button } from '@/components/Button';
import { CommandForm } from '@/components/CommandForm';
import { gift_cards_per_basket_max, giftCardField, plainCode } from '@/components/giftCardField';
import { fieldErrors } from '@/components/Notice';
import css from '@/components/office.module.css';
import { inFours, money } from '@/lib/format';
import { refusal } from '@/lib/refusals';
import { useSeller } from '@/lib/seller';
import { useCurrency } from '@/lib/session';
import { type Contents, type Quote, quoteFor } from './api';

interface Props {
  contents: Contents;
  quote: Quote | undefined;
  error: unknown;
  onChange: (codes: string[]) => void;
}

export function GiftCardCodes({ contents, quote, error, onChange }: Props): ReactNode {
  const currency = useCurrency();
  const { organisation } = useSeller();
  const { codes } = contents;
  // Only a card that the server accepts joins the list, so a mistyped code stays in its field.
  const add = async ({ code }: Record<string, string>): Promise<void> => {
    const next = [...codes, plainCode(code)];
    try {
      await quoteFor({ ...contents, codes: next }, organisation);
    } catch (refused) {
      const [message] = fieldErrors(refused, `giftCards[${codes.length}]`);
      throw message ? refusal('code', message) : refused;
    }
    onChange(next);
  };
  const card = (code: string, position: number): ReactNode => {
    const use = quote?.giftCards[position];
    return (
      <li key={code} className={css.line}>
        <div>
          <strong>{inFours(code)}</strong>
          {use && (
            <p
              className={css.small}
            >{t`It pays ${{ amount: money(use.amount, currency) }}, and ${{ rest: money(use.balance - use.amount, currency) }} stays on it.`}</p>
          )}
          <p role="alert" className={css.lost}>
            {fieldErrors(error, `giftCards[${position}]`).join(' ')}
          </p>
        </div>
        <Button
          look="quiet"
          aria-label={t`Remove ${{ name: inFours(code) }}`}
          onClick={() => onChange(codes.filter((each) => each !== code))}
        >{t`Remove`}</Button>
      </li>
    );
  };
  return (
    <>
      {codes.length < gift_cards_per_basket_max && (
        <details className={css.details}>
          <summary>{t`Pay with a gift card`}</summary>
          <CommandForm
            label={t`Use the gift card`}
            look="plain"
            fields={[giftCardField(codes)]}
            run={add}
          />
        </details>
      )}
      {codes.length > 0 && (
        <ul className={css.stack} aria-label={t`Gift cards`}>
          {codes.map(card)}
        </ul>
      )}
    </>
  );
}
