// The gift cards that the signed-in user has bought or got for a return.
import { t } from '@lingui/core/macro';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import office from '@/components/office.module.css';
import { Empty, LoadFailure, TicketSkeletons } from '@/components/Page';
import { useMore } from '@/components/useMore';
import { sendForAll } from '@/lib/api';
import { formatDateTime, money } from '@/lib/format';
import { keys } from '@/lib/keys';
import { Link } from '@/lib/router';
import type { Sale } from '@/lib/schema';
import { useCurrency } from '@/lib/session';

export function MyGiftCards(): ReactNode {
  const currency = useCurrency();
  const { data, failureReason, refetch } = useQuery({
    queryKey: [...keys.orders, 'gift-cards'],
    queryFn: ({ signal }) =>
      sendForAll<Sale>('/api/gift-cards', { signal, own: true, fresh: true }),
    staleTime: 0,
  });
  const cards = (data ?? [])
    .filter(({ orderStatus }) => orderStatus !== 'cancelled')
    .sort((a, b) => b.createdAt.localeCompare(a.createdAt));
  const { shown, more } = useMore(cards);
  if (!data)
    return failureReason ? (
      <LoadFailure error={failureReason} retry={() => void refetch()} />
    ) : (
      <TicketSkeletons count={1} />
    );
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
