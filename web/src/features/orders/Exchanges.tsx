// What was exchanged of a paid order, and the start of an exchange.
import { plural, t } from '@lingui/core/macro';
import { useInfiniteQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Check } from '@/components/Check';
import { Disclosure } from '@/components/Disclosure';
import { Form } from '@/components/Form';
import { ErrorNotice, Notice } from '@/components/Notice';
import office from '@/components/office.module.css';
import { Select } from '@/components/Select';
import { send } from '@/lib/api';
import { serverNow } from '@/lib/clock';
import { exchangePath } from '@/lib/exchange';
import { money } from '@/lib/format';
import { guestToken } from '@/lib/guest';
import { keys } from '@/lib/keys';
import { occasionText } from '@/lib/occasion';
import { Link, navigate } from '@/lib/router';
import type { Order, Pass, Sale, Schemas } from '@/lib/schema';
import { useShowOf } from '@/lib/sellerOffers';
import { useCurrency } from '@/lib/session';
import { venueTime } from '@/lib/venueTime';
import { PaidLines, partsOfKind } from './basket/Receipt';
import { exchangesOf, hasNoTicketLeft, isBefore, placeNames } from './summary';
import { useRelatedBasket, useRelatedOrders } from './useRelated';
import { useSale } from './useSale';

type Show = Schemas['Show'];

const shows_per_page = 50;

export function Exchanges({ order, passes }: { order: Order; passes: Pass[] }): ReactNode {
  const show = useShowOf(order.showId);
  const sale = useSale(order);
  const done = exchangesOf(sale);
  const ticketIds = passes
    .filter((pass) => pass.status === 'valid' && !pass.disputed && !pass.beingRefunded)
    .map(({ id }) => id);
  const mayExchange =
    show !== undefined &&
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

function ExchangeForm({
  order,
  show,
  ticketIds,
}: {
  order: Order;
  show: Show;
  ticketIds: string[];
}): ReactNode {
  const currency = useCurrency();
  const [kept, setKept] = useState<string[]>([]);
  const [target, setTarget] = useState(show.id);
  const path = `/api/shows?seller=${show.userId}&limit=${shows_per_page}`;
  const list = useInfiniteQuery({
    queryKey: keys.showList(path),
    queryFn: ({ pageParam, signal }) => send<Show[]>('GET', pageParam, { signal }),
    initialPageParam: path,
    getNextPageParam: (page) => page.rest,
  });
  const others =
    list.data?.pages
      .flatMap(({ data }) => data)
      .filter(({ id, status }) => id !== show.id && status === 'on_sale') ?? [];
  const options = others.map(({ id, title, startsAt, timeZone, soldOut }): [string, string] => [
    id,
    [title, venueTime(startsAt, timeZone), soldOut && t`Sold out`].filter(Boolean).join(' · '),
  ]);
  const given = ticketIds.filter((id) => !kept.includes(id));
  const names = placeNames(order, ticketIds);
  const fee = show.exchangeFee ?? 0;
  return (
    <Form
      label={t`Exchange tickets`}
      error={null}
      onSubmit={() => navigate(exchangePath(target, { orderId: order.id, ticketIds: given }))}
    >
      <fieldset className={office.group}>
        <legend>{t`Tickets to exchange`}</legend>
        {ticketIds.map((id, at) => (
          <Check
            key={id}
            checked={!kept.includes(id)}
            onChange={(event) =>
              setKept(event.target.checked ? kept.filter((each) => each !== id) : [...kept, id])
            }
          >
            <bdi>{names[at]}</bdi>
          </Check>
        ))}
      </fieldset>
      <div className={office.stack}>
        <Select
          label={t`Exchange for`}
          value={target}
          options={[[show.id, t`Other seats or prices on this date`], ...options]}
          onChange={setTarget}
        />
        <ErrorNotice error={list.failureReason} />
        {list.hasNextPage && (
          <Button
            look="quiet"
            busy={list.isFetchingNextPage}
            onClick={() => void list.fetchNextPage()}
          >{t`More shows`}</Button>
        )}
      </div>
      <p className="soft">
        {t`You pay the difference or get it back, and you see it before you confirm.`}{' '}
        {fee > 0 && t`A fee of ${{ fee: money(fee, currency) }} is kept for each.`}
      </p>
      <Button
        type="submit"
        look="primary"
        disabled={given.length === 0}
      >{t`Choose the new tickets`}</Button>
    </Form>
  );
}
