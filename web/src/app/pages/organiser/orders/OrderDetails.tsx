// One order with its people, tickets, money, mail and actions.
import { t } from '@lingui/core/macro';
import { useQuery, type UseQueryResult } from '@tanstack/react-query';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { Loading } from '@/components/Loading';
import office from '@/components/office.module.css';
import { Section } from '@/components/Page';
import { SaleAnswers } from '@/components/SaleAnswers';
import { OrderMail } from '@/features/audience/OrderMail';
import { PrintTickets } from '@/features/boxOffice/Sold';
import { useStaffSale } from '@/features/sales/api';
import { nameOf } from '@/features/sales/names';
import { isDisputed, unrefundedTickets } from '@/features/sales/refundable';
import { SaleMoney, useMayRefund } from '@/features/sales/SaleMoney';
import { send } from '@/lib/api';
import { formatDateTime, isolated } from '@/lib/format';
import { keys } from '@/lib/keys';
import { occasionText } from '@/lib/occasion';
import { Link } from '@/lib/router';
import type { Sale } from '@/lib/schema';
import { useSeller } from '@/lib/seller';
import { useSeatTitles } from '../seats/useSeatTitles';
import type { Desk, People } from './desk';
import { Exchange } from './Exchange';
import { OrderBuyer } from './OrderBuyer';
import { StandingBadge } from './OrderRows';
import { OrderTickets } from './OrderTickets';
import css from './orders.module.css';
import { OwedBehind } from './OwedBehind';
import { PayByBasket } from './PayByBasket';
import { Related } from './Related';
import { TicketChanges } from './TicketChanges';
import { UnfinishedExchange } from './UnfinishedExchange';
import { ValueDetails } from './ValueDetails';

/** The operator's read enters the audit log, so it is repeated only after a change. */
function usePeople(desk: Desk, orderId: string, enabled = true): UseQueryResult<People> {
  return useQuery({
    queryKey: [...keys.order(orderId), 'people', desk.api],
    queryFn: async ({ signal }) =>
      (
        await send<People>('GET', `/api/orders/${orderId}/people`, {
          ...desk.options,
          organisation: undefined,
          signal,
        })
      ).data,
    enabled,
    staleTime: Infinity,
    gcTime: 0,
  });
}

interface Props {
  desk: Desk;
  orderId: string;
  /** Puts the details on a page, once the order's name and seller are known. */
  children: (details: ReactNode, about: { name: string; sellerId: string }) => ReactNode;
}

/** A basket or a gift card has the same address as any other order. */
export function OrderDetails({ desk, orderId, children }: Props): ReactNode {
  const query = useStaffSale(orderId, desk.operator?.token);
  const sale = query.data;
  const isValue = (sale?.basket ?? sale?.giftCard) !== undefined;
  const people = usePeople(desk, orderId, sale !== undefined && !isValue);
  if (!sale) return <Loading query={query} />;
  const name = nameOf(sale);
  if (isValue)
    return children(<ValueDetails desk={desk} sale={sale} />, {
      name,
      sellerId: sale.sellerId ?? '',
    });
  if (!people.data) return <Loading query={people} />;
  return children(<Details desk={desk} people={people.data} loaded={sale} />, {
    name,
    sellerId: people.data.sellerId,
  });
}

function Details({
  desk,
  people,
  loaded,
}: {
  desk: Desk;
  people: People;
  loaded: Sale;
}): ReactNode {
  const { order, sellerId } = people;
  const { operator } = desk;
  const sale = useSeatTitles(loaded, order.tickets);
  const isAtCounter = useSeller().may('counter') && !operator;
  const mayRefund = useMayRefund(sale, operator?.token);
  const [refunding, setRefunding] = useState<string>();
  const [isExchanging, setExchanging] = useState(false);
  // The sale is polled. When it has changed, the standing and the holders may have too.
  const { refetch } = usePeople(desk, order.orderId);
  const seen = useRef(loaded);
  useEffect(() => {
    if (seen.current !== loaded) void refetch({ cancelRefetch: false });
    seen.current = loaded;
  }, [loaded, refetch]);
  // A reseller sees the money of a resale, but nothing of its buyer.
  const knowsBuyer = order.buyer.id !== '';
  const refundable =
    mayRefund && sale.orderStatus === 'complete' && !isDisputed(sale) && sale.items.length > 1
      ? unrefundedTickets(sale)
      : [];
  if (isExchanging && sale.showId)
    return <Exchange sale={sale} oldShowId={sale.showId} onClose={() => setExchanging(false)} />;
  return (
    <>
      <div className={css.summary}>
        <p>
          <strong>
            <bdi>{order.show?.title ?? order.title}</bdi>
          </strong>
          {order.show && <span>{` · ${occasionText(order.show)}`}</span>}
        </p>
        <p className={office.row}>
          <StandingBadge order={order} />
          {sale.season && <span>{t`Season: ${{ name: isolated(sale.season.name) }}`}</span>}
          <span className="soft">{t`Ordered ${{ time: formatDateTime(new Date(order.createdAt)) }}`}</span>
          {order.showId && knowsBuyer && (
            <Link to={desk.table({ show: order.showId })}>{t`All orders of this show`}</Link>
          )}
          {operator && (
            <Link to={desk.table({ seller: sellerId })}>{t`All orders of this seller`}</Link>
          )}
        </p>
      </div>
      <div className={css.order}>
        <div>
          <Section
            title={t`Tickets`}
            beside={
              isAtCounter &&
              (sale.boxOffice ?? sale.payLater?.byStaff) && <PrintTickets sale={sale} />
            }
          >
            {isAtCounter && <UnfinishedExchange oldId={sale.orderId} />}
            <OrderTickets
              sale={sale}
              people={people}
              refundable={refundable}
              onRefund={({ ticketId }) => setRefunding(ticketId)}
            />
            {isAtCounter && knowsBuyer && sale.showId && (
              <TicketChanges
                sale={sale}
                showId={sale.showId}
                isResale={Boolean(order.resale)}
                onExchange={() => setExchanging(true)}
              />
            )}
          </Section>
          {isAtCounter && <PayByBasket sale={sale} />}
          <Section title={t`Money`}>
            <div className={office.card}>
              <SaleMoney
                sale={sale}
                operatorToken={operator?.token}
                refunding={
                  refunding
                    ? { ticketId: refunding, onEnd: () => setRefunding(undefined) }
                    : undefined
                }
              />
              {isAtCounter && <OwedBehind sale={sale} />}
            </div>
          </Section>
          <Related desk={desk} sale={sale} />
        </div>
        <div>
          {(knowsBuyer || sale.contact) && (
            <Section title={t`Buyer`}>
              <OrderBuyer desk={desk} sale={sale} buyer={order.buyer} isAtCounter={isAtCounter} />
            </Section>
          )}
          {sale.showId && (
            <SaleAnswers
              isForStaff
              sale={sale}
              showId={sale.showId}
              mayChange={isAtCounter && !order.resale}
            />
          )}
          {(knowsBuyer || !order.resale) && (
            <Section title={t`Mail`}>
              <OrderMail
                sale={sale}
                mayAct={isAtCounter || operator !== undefined}
                operator={operator}
              />
            </Section>
          )}
          <p className={office.small}>{t`Order ID: ${{ id: order.orderId }}`}</p>
        </div>
      </div>
    </>
  );
}
