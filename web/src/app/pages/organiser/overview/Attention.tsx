// What waits for somebody of the organisation to act.
import { plural, t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Notice } from '@/components/Notice';
import { isolated } from '@/lib/format';
import { keys } from '@/lib/keys';
import { useOwn } from '@/lib/office';
import { Link } from '@/lib/router';
import { useSeller } from '@/lib/seller';
import type { SellerDate } from './dates';

const poll_ms = 30_000;

function useHasRows(path: string | undefined): boolean {
  return Boolean(useOwn<unknown[]>(keys.orders, path, () => poll_ms).data?.length);
}

/** One item for each production or single show that has dates in this state. */
function itemsFor(dates: SellerDate[], status: 'draft' | 'stopped'): [string, string][] {
  const groups = new Map<string, SellerDate[]>();
  for (const date of dates.filter((each) => each.status === status)) {
    const path = date.productionId
      ? `/productions/${date.productionId}/manage`
      : `/shows/${date.show.id}/manage`;
    groups.set(path, [...(groups.get(path) ?? []), date]);
  }
  return [...groups].map(([path, group]) => {
    const title = isolated(group[0]?.show.title ?? '');
    const text =
      status === 'draft'
        ? plural(
            { count: group.length },
            {
              one: `A date of ${title} is not published yet.`,
              other: `Several dates of ${title} are not published yet.`,
            },
          )
        : plural(
            { count: group.length },
            {
              one: `The sale of a date of ${title} is stopped.`,
              other: `The sale of several dates of ${title} is stopped.`,
            },
          );
    return [path, text];
  });
}

export function Attention({ dates }: { dates: SellerDate[] }): ReactNode {
  const { may } = useSeller();
  const disputed = useHasRows('/api/seller/orders?standing=disputed&limit=1');
  const owed = useHasRows(may('counter') ? '/api/box-office/owed?limit=1' : undefined);
  const items = [
    disputed && ['/office/orders?standing=disputed', t`A buyer’s bank disputes a payment.`],
    owed && ['/box-office', t`Buyers are owed money at the box office.`],
    ...(may('edit') ? [...itemsFor(dates, 'stopped'), ...itemsFor(dates, 'draft')] : []),
  ].filter((item) => item !== false);
  if (items.length === 0) return null;
  return (
    <Notice tone="wait" title={t`Needs attention`}>
      <div className="prose">
        <ul>
          {items.map(([to = '', text]) => (
            <li key={text}>
              <Link to={to}>{text}</Link>
            </li>
          ))}
        </ul>
      </div>
    </Notice>
  );
}
