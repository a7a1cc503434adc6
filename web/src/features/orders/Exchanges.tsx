// What was exchanged of a paid order, and the way to an exchange.
import { plural, t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Disclosure } from '@/components/Disclosure';
import { Notice } from '@/components/Notice';
import { serverNow } from '@/lib/clock';
import { money } from '@/lib/format';
import { guestToken } from '@/lib/guest';
import { occasionText } from '@/lib/occasion';
import { Link } from '@/lib/router';
import type { Order, Pass, Sale, Schemas } from '@/lib/schema';
import { useShowOf } from '@/lib/sellerOffers';
import { useCurrency } from '@/lib/session';
import { PaidLines, partsOfKind } from './basket/Receipt';
import { ExchangeForm } from './ExchangeForm';
import { exchangesOf, hasNoTicketLeft, isBefore, placeNames } from './summary';
import { useRelatedBasket, useRelatedOrders } from './useRelated';
import { useSale } from './useSale';

export function Exchanges({ order, passes }: { order: Order; passes: Pass[] }): ReactNode {
  const show = useShowOf(order.showId);
  const sale = useSale(order);
  const done = exchangesOf(sale);
  const ticketIds = passes
    .filter((pass) => pass.status === 'valid' && !pass.disputed && !pass.beingRefunded)
    .map(({ id }) => id);
  const mayExchange =
    show !== undefined &&
    !sale?.resale &&
    !hasNoTicketLeft(order) &&
    ticketIds.length > 0 &&
    isBefore(show, show.exchangeHoursBefore, serverNow());
  return (
    <>
      {sale?.exchange && <Replacement order={order} sale={sale} oldId={sale.exchange.orderId} />}
      {done.map((exchange) => (
        <Exchanged key={exchange.basketId} order={order} exchange={exchange} />
      ))}
      <Disclosure
        items={[
          mayExchange && {
            label: t`Exchange tickets`,
            form: () => <ExchangeForm order={order} show={show} ticketIds={ticketIds} />,
          },
        ]}
      />
    </>
  );
}

function OrderLinks({ orders }: { orders: Order[] }): ReactNode {
  return orders.map(({ id, ticket, show, giftCard }) => (
    <p key={id}>
      <Link to={`/orders/${id}`} dir="auto">
        {giftCard ? t`Gift card` : [ticket.title, occasionText(show)].join(' · ')}
      </Link>
    </p>
  ));
}

function Replacement({
  order,
  sale,
  oldId,
}: {
  order: Order;
  sale: Sale;
  oldId: string;
}): ReactNode {
  const basket = useRelatedBasket(sale.basketId, order);
  const old = useRelatedOrders([oldId]);
  return (
    <Notice title={t`This order replaces earlier tickets`}>
      <OrderLinks orders={old} />
      {basket && <PaidLines basket={basket} />}
    </Notice>
  );
}

function Exchanged({
  order,
  exchange,
}: {
  order: Order;
  exchange: Schemas['Contribution'];
}): ReactNode {
  const currency = useCurrency();
  const { basketId, ticketIds, amount, returned, fee } = exchange;
  // The old order's token does not open the basket of a guest's exchange.
  const mayRead = !guestToken(order.id) || guestToken(basketId) !== undefined;
  const basket = useRelatedBasket(mayRead ? basketId : undefined, order);
  const replacements = useRelatedOrders(
    basket ? partsOfKind(basket, 'order').map(({ orderId }) => orderId) : [],
  );
  const isForCard = replacements.some(({ giftCard }) => giftCard);
  const credit = money(amount, currency);
  return (
    <Notice
      title={
        isForCard
          ? plural(
              { count: ticketIds.length },
              {
                one: '# ticket was returned for a gift card',
                other: '# tickets were returned for a gift card',
              },
            )
          : plural(
              { count: ticketIds.length },
              { one: '# ticket was exchanged', other: '# tickets were exchanged' },
            )
      }
    >
      <p dir="auto">{placeNames(order, ticketIds).join(' · ')}</p>
      <p>
        {isForCard
          ? t`You got a gift card of ${{ amount: credit }}.`
          : t`${{ amount: credit }} was credited for the exchange.`}{' '}
        {returned > 0 && t`${{ amount: money(returned, currency) }} of it was refunded.`}{' '}
        {fee > 0 && t`The seller keeps a fee of ${{ fee: money(fee, currency) }}.`}
      </p>
      <OrderLinks orders={replacements} />
    </Notice>
  );
}
