// Orders as the rows of a table.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Badge } from '@/components/Badge';
import { DataTable } from '@/components/DataTable';
import { formatCount, formatDateTime, isolated, money } from '@/lib/format';
import { Link } from '@/lib/router';
import { useCurrency } from '@/lib/session';
import { wallClock } from '@/lib/venueTime';
import { type Desk, type Found, standingNames, toneOf } from './desk';
import css from './orders.module.css';

export function StandingBadge({ order: { standing } }: { order: Found }): ReactNode {
  return <Badge tone={toneOf(standing)}>{standingNames()[standing]}</Badge>;
}

const twoLines = (first: string, second: string | false | undefined): ReactNode => (
  <>
    <bdi>{first}</bdi>
    {second && (
      <small>
        <bdi>{second}</bdi>
      </small>
    )}
  </>
);

/** The standing is about the money, and does not say how many tickets are left. */
function ticketsOf({ orderStatus, tickets }: Found): string {
  if (!tickets) return formatCount(1);
  const all = formatCount(tickets.length);
  const valid = tickets.filter(({ status }) => status === 'valid').length;
  return orderStatus === 'complete' && valid < tickets.length
    ? t`${{ valid: formatCount(valid) }} of ${all} valid`
    : all;
}

export function OrderRows({
  desk,
  orders,
  hasBuyers,
}: {
  desk: Desk;
  orders: Found[];
  hasBuyers: boolean;
}): ReactNode {
  const currency = useCurrency();
  return (
    <DataTable
      label={t`Orders`}
      rows={orders}
      idOf={({ orderId }) => orderId}
      columns={[
        {
          header: t`Order`,
          cell: ({ orderId, orderNumber, createdAt }) => (
            <span className={css.unbroken}>
              <Link to={desk.page(orderId)}>{orderNumber}</Link>
              <small>{formatDateTime(new Date(createdAt))}</small>
            </span>
          ),
        },
        hasBuyers && {
          header: t`Buyer`,
          cell: ({ buyer: { name, email } }) =>
            twoLines(name || email || t`No name`, name && email),
          isUnlabelled: true,
        },
        {
          header: t`Show`,
          cell: ({ show, title, tickets, seasonName }) => (
            <>
              {twoLines(
                show?.title ?? title,
                tickets?.length === 0 ? t`Basket or gift card` : show && wallClock(show.startsAt),
              )}
              {seasonName && <small>{t`Season: ${{ name: isolated(seasonName) }}`}</small>}
            </>
          ),
          isUnlabelled: true,
        },
        { header: t`Tickets`, cell: ticketsOf, isNumber: true },
        { header: t`Total`, cell: ({ total = 0 }) => money(total, currency), isNumber: true },
        {
          header: t`Status`,
          cell: (order) => (
            <>
              <StandingBadge order={order} />
              {order.test && <small>{t`Test`}</small>}
              {(order.boxOffice ?? order.resale) && (
                <small>{order.resale ? t`Resale` : t`Box office`}</small>
              )}
            </>
          ),
        },
      ]}
    />
  );
}
