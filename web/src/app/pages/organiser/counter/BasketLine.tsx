// One order, or one season, in the basket at the counter.
import { plural, t } from '@lingui/core/macro';
import { useMutation } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Button } from '@/components/Button';
import { ErrorNotice } from '@/components/Notice';
import css from '@/components/office.module.css';
import { endReservation, useStaffSale } from '@/features/sales/api';
import { whatAndWhen } from '@/features/sales/names';
import { hasCode, hasStatus } from '@/lib/api';
import { formatSoon, money } from '@/lib/format';
import { Link } from '@/lib/router';
import type { Sale } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import { useSeatNames } from '../seats/useSeatTitles';

const seats_named_max = 10;

interface Props {
  orderId: string;
  errors: string[];
  onRemoved: () => void;
}

export function BasketLine({ orderId, errors, onRemoved }: Props): ReactNode {
  const { data: sale, failureReason } = useStaffSale(orderId);
  const remove = useMutation({
    mutationFn: async () => {
      if (sale?.orderStatus === 'complete' || sale?.orderStatus === 'cancelled') return;
      try {
        await endReservation(orderId);
      } catch (error) {
        // An order that has ended by itself holds no seats, so it can leave the list too.
        if (
          !hasStatus(error, 404) &&
          !hasCode(error, 'order_cancelled', 'order_expired', 'order_complete')
        )
          throw error;
      }
    },
    onSuccess: onRemoved,
  });
  return (
    <>
      <div className={css.line}>
        <div>
          {sale && <Contents sale={sale} />}
          <p role="alert" className={css.lost}>
            {errors.join(' ')}
          </p>
        </div>
        <Button
          look="quiet"
          aria-label={sale && t`Remove ${{ name: whatAndWhen(sale).join(', ') }}`}
          busy={remove.isPending}
          onClick={() => remove.mutate()}
        >{t`Remove`}</Button>
      </div>
      <ErrorNotice error={remove.error ?? failureReason} />
    </>
  );
}

function Contents({ sale }: { sale: Sale }): ReactNode {
  const currency = useCurrency();
  const { seatOf } = useSeatNames(sale);
  const [what, when] = whatAndWhen(sale);
  const count = sale.items.length;
  const seats = count > seats_named_max ? [] : sale.items.map(({ ticketId }) => seatOf(ticketId));
  return (
    <>
      <strong>
        <bdi>{what}</bdi> · {money(sale.season?.total ?? sale.total, currency)}
      </strong>
      <p>{when}</p>
      <p className={css.small}>
        {[plural({ count }, { one: '# ticket', other: '# tickets' }), ...seats]
          .filter(Boolean)
          .join(' · ')}
      </p>
      {sale.orderStatus === 'created' && (
        <p
          className={css.small}
        >{t`Reserved until ${{ time: formatSoon(new Date(sale.holdUntil)) }}`}</p>
      )}
      {sale.orderStatus === 'complete' && (
        <Link
          to={`/office/orders/${sale.basketId ?? sale.orderId}`}
        >{t`This is paid already`}</Link>
      )}
    </>
  );
}
