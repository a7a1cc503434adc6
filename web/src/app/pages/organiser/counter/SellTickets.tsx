// Sells tickets of one show at once, or adds them to the basket.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { Notice } from '@/components/Notice';
import { hasEnded, type ListedShow } from '@/components/ShowSelect';
import { Checkout } from '@/features/boxOffice/Checkout';
import { Sold } from '@/features/boxOffice/Sold';
import { useStaffSale } from '@/features/sales/api';
import { SaleCard } from '@/features/sales/SaleCard';
import type { Show } from '@/features/shows/api';
import { serverNow } from '@/lib/clock';
import type { Sale } from '@/lib/schema';
import { ChosenShow } from '../ChosenShow';
import { ShowCounter } from '../seats/Counter';
import { useSeatTitles } from '../seats/useSeatTitles';

// Only the show itself says how many places its hidden categories have left.
const show_poll_ms = 10_000;

const late_sales_ms_max = 31 * 86_400_000;

export const isOpen = (show: ListedShow): boolean =>
  show.status !== 'draft' &&
  show.status !== 'cancelled' &&
  serverNow() < Date.parse(show.endsAtUtc ?? show.startsAtUtc) + late_sales_ms_max;

export interface BasketProps {
  /** The first order in the basket. */
  inBasket: Sale | undefined;
  onAdded: (orderId: string) => void;
}

/** `added` takes the counter's place once its tickets are in the basket. */
export function SellTickets({ added, ...basket }: BasketProps & { added: ReactNode }): ReactNode {
  return (
    <ChosenShow offers={isOpen} poll_ms={show_poll_ms}>
      {(show) => added || <Customer show={show} {...basket} />}
    </ChosenShow>
  );
}

function Customer({ show, ...basket }: BasketProps & { show: Show }): ReactNode {
  const [sold, setSold] = useState<Sale>();
  if (sold) return <LastSale sold={sold} onNext={() => setSold(undefined)} />;
  if (!isOpen(show))
    return (
      <Notice tone="wait">{t`The box office sells a show from its publication until 31 days after its end, unless it is cancelled.`}</Notice>
    );
  return (
    <>
      {hasEnded(show) && (
        <Notice tone="wait">{t`This show is over. Enter only what the door has already taken for it. The sale counts for today.`}</Notice>
      )}
      <ShowCounter show={show}>
        {(selection, code) => (
          <Checkout show={show} selection={selection} code={code} onSold={setSold} {...basket} />
        )}
      </ShowCounter>
    </>
  );
}

export function LastSale({ sold, onNext }: { sold: Sale; onNext: () => void }): ReactNode {
  const { data: latest = sold } = useStaffSale(sold.orderId, undefined, sold);
  const sale = useSeatTitles(latest);
  return (
    <>
      <Sold sale={sale} onNext={onNext} />
      <SaleCard sale={sale} />
    </>
  );
}
