// The order of a gift card, which is also the card's own page.
import { t } from '@lingui/core/macro';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Notice, outcomeProps } from '@/components/Notice';
import office from '@/components/office.module.css';
import { PageHead, Panel } from '@/components/Page';
import { SaleStatus } from '@/components/SaleStatus';
import { GiftCard } from '@/features/giftCards/GiftCard';
import { orderHistoryQuery } from '@/features/orders/api';
import { PaymentPanel } from '@/features/orders/PaymentPanel';
import { isUnpaid, lastDecline, totalOf } from '@/features/orders/summary';
import { useSale } from '@/features/orders/useSale';
import { useDocumentTitle } from '@/lib/documentTitle';
import { money } from '@/lib/format';
import type { Order } from '@/lib/schema';
import { useCurrency } from '@/lib/session';

export function GiftCardOrder({ order }: { order: Order }): ReactNode {
  const currency = useCurrency();
  const sale = useSale(order);
  const history = useQuery(orderHistoryQuery(order.id, order.version)).data ?? [];
  const title = t`Gift card of ${{ amount: money(sale?.giftCard?.value ?? totalOf(order), currency) }}`;
  useDocumentTitle(title);
  return (
    <>
      <PageHead title={title} />
      <div className={office.narrow}>
        {isUnpaid(order) && (
          <Panel>
            <PaymentPanel order={order} declined={lastDecline(history)} />
          </Panel>
        )}
        {order.status === 'complete' &&
          (sale?.orderStatus === 'complete' ? <GiftCard sale={sale} /> : <div {...outcomeProps} />)}
        {order.status === 'cancelled' && (
          <Notice
            outcome
            title={t`This gift card was not issued`}
          >{t`If you were charged, you will be refunded.`}</Notice>
        )}
        {order.status === 'cancelled' && sale && <SaleStatus isBuyer sale={sale} />}
      </div>
    </>
  );
}
