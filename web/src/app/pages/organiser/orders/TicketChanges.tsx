// What the box office can do with an order's tickets besides a refund: move, exchange or return them.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { Button, ButtonLink } from '@/components/Button';
import { Disclosure } from '@/components/Disclosure';
import { Notice } from '@/components/Notice';
import { useGiftCardSettings } from '@/features/giftCards/seller/api';
import { isValid } from '@/features/sales/refundable';
import { ReturnForGiftCard, ReturnSeason } from '@/features/sales/Returns';
import { money } from '@/lib/format';
import type { Sale, Schemas } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import { MoveSeats } from '../seats/MoveSeats';
import css from './orders.module.css';

interface Props {
  sale: Sale;
  showId: string;
  isResale: boolean;
  onExchange: () => void;
}

export function TicketChanges({ sale, showId, isResale, onExchange }: Props): ReactNode {
  const offersGiftCard = useGiftCardSettings().data?.onSale === true;
  const [returned, setReturned] = useState<Schemas['Return']>();
  const hasTickets = sale.items.some(isValid);
  const mayGiveBack = hasTickets && !isResale && !sale.showCancelled;
  const closing =
    (close: () => void) =>
    (result: Schemas['Return']): void => {
      setReturned(result);
      close();
    };
  return (
    <div className={css.changes}>
      {hasTickets && <MoveSeats sale={sale} showId={showId} />}
      {mayGiveBack && (
        <div>
          <Button onClick={onExchange}>{t`Exchange for other tickets…`}</Button>
        </div>
      )}
      <Disclosure
        items={[
          mayGiveBack &&
            offersGiftCard &&
            sale.total > 0 && {
              label: t`Return for a gift card…`,
              form: (close) => <ReturnForGiftCard sale={sale} onReturned={closing(close)} />,
            },
          sale.season !== undefined &&
            sale.orderStatus === 'complete' && {
              label: t`Return the season…`,
              form: (close) => (
                <ReturnSeason
                  sale={sale}
                  offersGiftCard={offersGiftCard}
                  onReturned={closing(close)}
                />
              ),
            },
        ]}
      />
      {returned && <Returned {...returned} />}
    </div>
  );
}

function Returned({ amount: value, giftCardId }: Schemas['Return']): ReactNode {
  const amount = money(value, useCurrency());
  if (!giftCardId)
    return (
      <Notice
        tone="good"
        outcome
        title={t`The tickets are returned, and ${amount} goes back the way it came.`}
      />
    );
  return (
    <Notice
      tone="good"
      outcome
      title={t`The buyer gets a gift card for ${amount}.`}
      actions={<ButtonLink to={`/office/orders/${giftCardId}`}>{t`Open the gift card`}</ButtonLink>}
    />
  );
}
