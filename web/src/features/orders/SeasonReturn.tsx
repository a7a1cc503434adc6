// Returns a whole season, once the buyer has seen what that brings.
import { plural, t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { ErrorNotice } from '@/components/Notice';
import { ReturnForm } from '@/components/ReturnForm';
import { money } from '@/lib/format';
import { useReturnQuote } from '@/lib/returnQuote';
import type { Order } from '@/lib/schema';
import { useCurrency } from '@/lib/session';

interface Props {
  order: Order;
  close: () => void;
  onReturned: (amount: number) => void;
}

export function SeasonReturn({ order, close, onReturned }: Props): ReactNode {
  const currency = useCurrency();
  const { data: quote, failureReason } = useReturnQuote(order.id, {});
  if (!quote) return <ErrorNotice error={failureReason} />;
  const amount = money(quote.amount, currency);
  return (
    <ReturnForm
      orderId={order.id}
      showId={order.showId}
      label={t`Return all dates`}
      close={close}
      onReturned={onReturned}
    >
      {(isGiftCard) => (
        <>
          <p>
            {plural(
              { count: quote.tickets },
              { one: 'You return # ticket.', other: 'You return # tickets.' },
            )}{' '}
            {isGiftCard ? t`You get a gift card of ${amount}.` : t`You get ${amount} back.`}{' '}
            {quote.fee > 0 && t`The seller keeps a fee of ${{ fee: money(quote.fee, currency) }}.`}
          </p>
          <p>{t`A season ticket can only be returned whole, together with any tickets that you got in exchange for its dates. All their codes stop working. This cannot be undone.`}</p>
        </>
      )}
    </ReturnForm>
  );
}
