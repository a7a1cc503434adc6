// The page of a basket itself, which mail about a return links to.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Notice } from '@/components/Notice';
import { PageHead, Panel, TicketSkeletons } from '@/components/Page';
import { SaleStatus } from '@/components/SaleStatus';
import { useDocumentTitle } from '@/lib/documentTitle';
import { formatDateTime, money } from '@/lib/format';
import { occasionText } from '@/lib/occasion';
import { Link } from '@/lib/router';
import type { Order, Sale, Schemas } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import css from '../OrderView.module.css';
import { useRelatedOrders } from '../useRelated';
import { useSale } from '../useSale';
import { BasketFiles, PaidLines, partsOfKind } from './Receipt';

export function BasketOrder({ order }: { order: Order }): ReactNode {
  const sale = useSale(order);
  const title = sale && partsOfKind(sale, 'order').length === 0 ? t`Your refund` : t`Your payment`;
  useDocumentTitle(title);
  if (!sale) return <TicketSkeletons count={1} />;
  return (
    <>
      <PageHead title={title} lead={formatDateTime(new Date(sale.createdAt))} />
      <div className={css.basket}>
        <Panel>
          <Parts basket={sale} />
        </Panel>
        <Panel>
          {order.status === 'complete' && (
            <>
              <PaidLines basket={sale} />
              {partsOfKind(sale, 'order').length === 0 && (
                <p className="soft">{t`The money goes back the way it came, and to gift cards first.`}</p>
              )}
              <BasketFiles basket={sale} />
            </>
          )}
          {order.status === 'cancelled' && (
            <Notice
              title={t`The payment did not go through`}
            >{t`If you were charged, you will be refunded.`}</Notice>
          )}
          {order.status !== 'complete' && order.status !== 'cancelled' && (
            <Notice tone="wait">{t`Payment in progress`}</Notice>
          )}
          <SaleStatus isBuyer sale={sale} />
        </Panel>
      </div>
    </>
  );
}

function Parts({ basket }: { basket: Sale }): ReactNode {
  const parts = basket.basket?.parts ?? [];
  // A gift card that helped to pay may be another buyer's order.
  const orders = useRelatedOrders(
    parts.filter(({ kind }) => kind !== 'gift_card').map(({ orderId }) => orderId),
  );
  const isReturn = partsOfKind(basket, 'order').length === 0;
  return (
    <div className={css.seats}>
      <ul aria-label={t`Contents of the basket`}>
        {parts.map((part) => (
          <Part
            key={part.orderId}
            part={part}
            order={orders.find(({ id }) => id === part.orderId)}
            isReturn={isReturn}
          />
        ))}
      </ul>
    </div>
  );
}

interface PartProps {
  part: Schemas['BasketPart'];
  order: Order | undefined;
  isReturn: boolean;
}

function Part({ part: { kind, amount, returned }, order, isReturn }: PartProps): ReactNode {
  const currency = useCurrency();
  const back = money(returned, currency);
  const roles = {
    order: t`Bought`,
    tickets: isReturn ? t`Returned` : t`Given in exchange`,
    gift_card: t`Paid with this card`,
  };
  const isCard = kind === 'gift_card' || order?.giftCard === true;
  const name = isCard ? t`Gift card` : (order?.ticket.title ?? t`Order`);
  return (
    <li>
      <span>
        {order ? (
          <Link to={`/orders/${order.id}`} dir="auto">
            {name}
          </Link>
        ) : (
          name
        )}
        <small className="soft">{occasionText(order?.show)}</small>
        <small>{roles[kind]}</small>
        {returned > 0 && !isReturn && (
          <small>
            {kind === 'gift_card'
              ? t`${{ amount: back }} of it came back.`
              : t`${{ amount: back }} of it was refunded.`}
          </small>
        )}
      </span>
      <data value={amount}>{money(amount, currency)}</data>
    </li>
  );
}
