// Dates with their occupancy and takings.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Badge, type BadgeTone } from '@/components/Badge';
import { DataTable } from '@/components/DataTable';
import { showStates } from '@/features/shows/states';
import { formatCount, locale, money } from '@/lib/format';
import { Link } from '@/lib/router';
import { useCurrency } from '@/lib/session';
import { wallClock } from '@/lib/venueTime';
import type { SellerDate } from './dates';
import css from './overview.module.css';

const tones: Partial<Record<SellerDate['status'], BadgeTone>> = {
  on_sale: 'good',
  stopped: 'wait',
  cancelled: 'bad',
};

export function Occupancy({ date: { sales, status } }: { date: SellerDate }): ReactNode {
  if (status === 'cancelled') return null;
  if (!sales) return t`Not available at the moment`;
  const places = sales.sold + sales.held + sales.available;
  const share = places > 0 ? Math.floor((100 * sales.sold) / places) / 100 : 0;
  return (
    <span className={css.occupancy}>
      <span>{t`${{ sold: formatCount(sales.sold) }} of ${{ places: formatCount(places) }}`}</span>
      <span className="soft">{share.toLocaleString(locale(), { style: 'percent' })}</span>
      <progress value={share} aria-hidden="true" />
    </span>
  );
}

function State({ date: { status, sales } }: { date: SellerDate }): ReactNode {
  const isSoldOut = status === 'on_sale' && sales?.available === 0;
  const waiting = sales?.waiting ?? 0;
  return (
    <>
      <Badge tone={tones[status] ?? 'plain'}>
        {isSoldOut ? t`Sold out` : showStates()[status]}
      </Badge>
      {waiting > 0 && <small>{t`Waiting list: ${{ count: formatCount(waiting) }}`}</small>}
    </>
  );
}

export const titleLink = ({ show, productionId }: SellerDate): ReactNode => (
  <Link to={productionId ? `/productions/${productionId}/manage` : `/shows/${show.id}/manage`}>
    <bdi>{show.title}</bdi>
  </Link>
);

export function DatesTable({
  dates,
  hasTitles,
}: {
  dates: SellerDate[];
  hasTitles: boolean;
}): ReactNode {
  const currency = useCurrency();
  return (
    <DataTable
      label={t`Dates`}
      rows={dates}
      idOf={({ show }) => show.id}
      columns={[
        {
          header: t`Date`,
          cell: ({ show }) => (
            <Link to={`/shows/${show.id}/manage`} className={css.unbroken}>
              <time dateTime={show.startsAtUtc}>{wallClock(show.startsAt)}</time>
            </Link>
          ),
        },
        hasTitles && { header: t`Show`, cell: titleLink, isUnlabelled: true },
        { header: t`Status`, cell: (date) => <State date={date} /> },
        { header: t`Sold`, cell: (date) => <Occupancy date={date} /> },
        {
          header: t`Takings`,
          cell: ({ sales }) => sales && money(sales.takings, currency),
          isNumber: true,
        },
      ]}
    />
  );
}
