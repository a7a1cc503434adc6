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
import { isDisputed, isValid, unrefundedTickets } from '@/features/sales/refundable';
import { SaleMoney, useMayRefund } from '@/features/sales/SaleMoney';
import { send } from '@/lib/api';
import { formatDateTime } from '@/lib/format';
import { keys } from '@/lib/keys';
import { occasionText } from '@/lib/occasion';
import { Link } from '@/lib/router';
import type { Sale } from '@/lib/schema';
import { useSeller } from '@/lib/seller';
import { MoveSeats } from '../seats/MoveSeats';
import { useSeatTitles } from '../seats/useSeatTitles';
import type { Desk, People } from './desk';
import { OrderBuyer } from './OrderBuyer';
import { StandingBadge } from './OrderRows';
import { OrderTickets } from './OrderTickets';
import css from './orders.module.css';

/** The operator's read enters the audit log, so it is repeated only after a change. */
export function usePeople(desk: Desk, orderId: string): UseQueryResult<People> {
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
    staleTime: Infinity,
    gcTime: 0,
  });
}

interface Props {
  desk: Desk;
  people: People;
}

export function OrderDetails(props: Props): ReactNode {
  const query = useStaffSale(props.people.order.orderId, props.desk.operator?.token);
  return query.data ? <Details {...props} loaded={query.data} /> : <Loading query={query} />;
}

function Details({ desk, people, loaded }: Props & { loaded: Sale }): ReactNode {
  const { order, sellerId } = people;
  const { operator } = desk;
  const sale = useSeatTitles(loaded, order.tickets);
  const isAtCounter = useSeller().may('counter') && !operator;
  const mayRefund = useMayRefund(sale, operator?.token);
  const [refunding, setRefunding] = useState<string>();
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
            <OrderTickets
              sale={sale}
              people={people}
              refundable={refundable}
              onRefund={({ ticketId }) => setRefunding(ticketId)}
            />
            {isAtCounter && knowsBuyer && sale.showId && sale.items.some(isValid) && (
              <MoveSeats sale={sale} showId={sale.showId} />
            )}
          </Section>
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
            </div>
          </Section>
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
