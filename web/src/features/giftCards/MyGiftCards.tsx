// The gift cards that the signed-in user has bought or got for a return.
import { t } from '@lingui/core/macro';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Loading } from '@/components/Loading';
import office from '@/components/office.module.css';
import { Empty } from '@/components/Page';
import { useMore } from '@/components/useMore';
import { sendForAll } from '@/lib/api';
import { formatDateTime, money } from '@/lib/format';
import { keys } from '@/lib/keys';
import { Link } from '@/lib/router';
import type { Sale } from '@/lib/schema';
import { useCurrency } from '@/lib/session';

export function MyGiftCards(): ReactNode {
  const currency = useCurrency();
  const query = useQuery({
    queryKey: [...keys.orders, 'gift-cards'],
    queryFn: ({ signal }) =>
      sendForAll<Sale>('/api/gift-cards', { signal, own: true, fresh: true }),
    staleTime: 0,
  });
  const cards = (query.data ?? [])
    .filter(({ orderStatus }) => orderStatus !== 'cancelled')
    .sort((a, b) => b.createdAt.localeCompare(a.createdAt));
  const { shown, more } = useMore(cards);
  if (!query.data) return <Loading query={query} />;
  if (cards.length === 0) return <Empty title={t`You have no gift cards`} />;
  return (
    <>
      <ul className={office.rows}>
        {shown.map(({ orderId, orderStatus, createdAt, giftCard }) => (
          <li key={orderId}>
            <div className={office.line}>
              <div>
                <Link
                  to={`/orders/${orderId}`}
                >{t`Gift card of ${{ amount: money(giftCard?.value ?? 0, currency) }}`}</Link>
                <p className={office.small}>{formatDateTime(new Date(createdAt))}</p>
              </div>
              <strong>
                {orderStatus === 'complete'
                  ? t`Balance: ${{ amount: money(giftCard?.balance ?? 0, currency) }}`
                  : t`Waiting for payment`}
              </strong>
            </div>
          </li>
        ))}
      </ul>
      {more}
    </>
  );
}
