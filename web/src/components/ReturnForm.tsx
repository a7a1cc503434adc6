// Returns tickets of a paid order, for money or for a gift card.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { announce } from '@/lib/announce';
import { guestToken, keepGuestToken } from '@/lib/guest';
import { once } from '@/lib/intent';
import { keys } from '@/lib/keys';
import { navigate } from '@/lib/router';
import type { Refund, Schemas } from '@/lib/schema';
import { useOffersOf } from '@/lib/sellerOffers';
import { Button } from './Button';
import { Check } from './Check';
import { Form } from './Form';
import { ErrorNotice } from './Notice';
import css from './office.module.css';

interface Props {
  orderId: string;
  showId: string | undefined;
  /** Without them, the order's whole season is returned. */
  ticketIds?: string[];
  label: string;
  close: () => void;
  /** Gets the amount of a season that was returned for money. */
  onReturned?: (amount: number) => void;
  /** Says what the return means, given the buyer's choice. */
  children: (isGiftCard: boolean) => ReactNode;
}

export async function refundTickets(orderId: string, ticketIds: string[]): Promise<void> {
  const refund = await once<Refund>(
    `give-back:${orderId}:${ticketIds.join()}`,
    `/api/orders/${orderId}/refunds`,
    { ticketIds },
  );
  if (refund.status === 'failed')
    throw new Error(
      t`The refund could not be made, so the ticket stays yours. Please contact the seller.`,
    );
}

export function ReturnForm({
  orderId,
  showId,
  ticketIds,
  label,
  close,
  onReturned,
  children,
}: Props): ReactNode {
  const client = useQueryClient();
  const offers = useOffersOf(showId);
  const [giftCard, setGiftCard] = useState(false);
  const [page] = useState(window.location.pathname);
  const { mutate, error, isPending } = useMutation({
    mutationFn: async (): Promise<Schemas['Return'] | undefined> => {
      if (ticketIds && !giftCard) return refundTickets(orderId, ticketIds).then(() => undefined);
      const path = `/api/orders/${orderId}/returns`;
      const result = await once<Schemas['Return']>(
        `return:${orderId}`,
        path,
        { ticketIds, giftCard },
        { bearer: guestToken(orderId) },
      );
      keepGuestToken(result.basketId, guestToken(orderId));
      if (result.giftCardId) keepGuestToken(result.giftCardId, result.token);
      return result;
    },
    onSettled: () => void client.invalidateQueries({ queryKey: keys.orders }),
    // The feed may remove this form before the answer comes, so the page tells whether the user has left.
    onSuccess: (result) => {
      close();
      if (!result) announce(t`The ticket was returned. The refund is on its way.`);
      else if (!result.giftCardId) onReturned?.(result.amount);
      else if (window.location.pathname === page) navigate(`/orders/${result.giftCardId}`);
    },
  });
  return (
    <Form label={label} error={error} onSubmit={() => mutate()}>
      {children(giftCard)}
      {offers?.takesGiftCards && !giftCard && (
        <p
          className={css.small}
        >{t`If you paid with a gift card, its part goes back to it first.`}</p>
      )}
      {offers?.giftCards && (
        <fieldset className={css.group}>
          <legend>{t`How do you want your refund?`}</legend>
          <Check
            type="radio"
            name="refund"
            checked={!giftCard}
            onChange={() => setGiftCard(false)}
          >{t`The way that I paid`}</Check>
          <Check
            type="radio"
            name="refund"
            checked={giftCard}
            onChange={() => setGiftCard(true)}
          >{t`As a gift card`}</Check>
        </fieldset>
      )}
      <ErrorNotice error={error} />
      <div className={css.row}>
        <Button type="submit" look="primary" busy={isPending}>
          {label}
        </Button>
        <Button onClick={close}>{t`Back`}</Button>
      </div>
    </Form>
  );
}
