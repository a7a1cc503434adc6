// The ways from one unpaid order into a basket.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Button, ButtonLink } from '@/components/Button';
import { addToBasket, useBasket } from '@/lib/basket';
import { guestToken } from '@/lib/guest';
import type { Order } from '@/lib/schema';
import { useOffersOf, useShowOf } from '@/lib/sellerOffers';
import css from '../OrderView.module.css';

export function BasketOptions({
  order,
  onGiftCard,
}: {
  order: Order;
  onGiftCard?: () => void;
}): ReactNode {
  const { id, showId, expiresAt: until } = order;
  const sellerId = useShowOf(showId)?.userId;
  const offers = useOffersOf(showId);
  const isInBasket = useBasket().some((each) => each.id === id);
  // A resale or a single ticket has no `showId`, and joins no basket.
  if (!sellerId || !offers || order.status !== 'created') return null;
  const userId = guestToken(id) ? null : order.userId;
  return (
    <div className={css.options}>
      {isInBasket ? (
        <ButtonLink look="quiet" to={`/basket?order=${id}`}>{t`Go to your basket`}</ButtonLink>
      ) : (
        <ButtonLink
          look="quiet"
          to="/"
          onClick={() => addToBasket({ id, sellerId, userId, until })}
        >{t`Add another show`}</ButtonLink>
      )}
      {onGiftCard && offers.takesGiftCards && (
        <Button look="quiet" onClick={onGiftCard}>{t`Use a gift card`}</Button>
      )}
    </div>
  );
}
