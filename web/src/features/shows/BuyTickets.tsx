// One order for any mix of quantities and chosen seats.
import { plural, t } from '@lingui/core/macro';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useCallback, useMemo } from 'react';
import { Button, ButtonLink } from '@/components/Button';
import { ErrorNotice } from '@/components/Notice';
import { LoadFailure, Panel, TicketSkeletons } from '@/components/Page';
import { Select } from '@/components/Select';
import { announce, useAnnounced } from '@/lib/announce';
import { isRefusal } from '@/lib/api';
import { money } from '@/lib/format';
import { once } from '@/lib/intent';
import { keys } from '@/lib/keys';
import { navigate, wayIn } from '@/lib/router';
import type { Order } from '@/lib/schema';
import { useCurrency, useCurrentUser } from '@/lib/session';
import { hasPlaces, isSameName, planQuery, type Show, type ShowCategory } from './api';
import { isSet, useAvailability } from './availability';
import { type Hall, type Seat, type SeatState, ticketIdOf, unpack } from './map/hall';
import { nameWithKind } from './map/kinds';
import { SeatList } from './map/SeatList';
import { SeatMap } from './map/SeatMap';
import css from './shows.module.css';
import { Stepper } from './Stepper';
import { type Cart, forgetCart, useCart } from './useCart';

const order_tickets_max = 100;

interface Shop {
  show: Show;
  cart: Cart;
  change: (change: Partial<Cart>) => void;
  room: number; // for more tickets in the cart
  bits: Uint8Array | undefined;
  priced: (category: ShowCategory) => string;
}

const quotaOf = (category: ShowCategory | undefined) => category?.sharesWith ?? category?.name;

export function BuyTickets({ show }: { show: Show }) {
  const currency = useCurrency();
  const live = useAvailability(show, 'live');
  const plan = useQuery(planQuery(show));
  const hall = useMemo(() => plan.data && unpack(plan.data, show.seatKinds), [plan.data, show.seatKinds]);
  const [cart, change] = useCart(show.id);
  const counts = show.categories.map((_, i) => (cart.quantities[i] ?? 0) + cart.seats.filter((seat) => seat.category === i).length);
  const count = counts.reduce((sum, each) => sum + each, 0);
  const total = money(show.categories.reduce((sum, { price }, i) => sum + price * (counts[i] ?? 0), 0), currency);
  const most = Math.min(order_tickets_max, show.limitPerBuyer ?? Infinity);
  const priced = ({ name, price }: ShowCategory) => `${name} · ${price === 0 ? t`Free` : money(price, currency)}`;
  const shop: Shop = { show, cart, change, room: most - count, bits: live?.bits, priced };
  const seated = show.categories.reduce((sum, { seats }, i) => sum + (seats ? (cart.quantities[i] ?? 0) : 0), 0);
  return (
    <div className={css.buying} data-seated={show.seats > 0}>
      <Panel>
        <h2>{t`Tickets`}</h2>
        <ul className={css.stack}>
          {show.categories.map((category, i) => hasPlaces(category) && <Quantity key={category.name} {...shop} category={category} number={i} left={live?.categories[i] ?? category.available ?? 0} accessible={(live ? live.accessible?.[i] : category.accessible) ?? 0} />)}
        </ul>
        {seated > 1 && (
          <label className={css.check}>
            <input type="checkbox" checked={cart.together} onChange={(event) => change({ together: event.target.checked })} />
            {t`Seats next to each other`}
          </label>
        )}
        {show.limitPerBuyer !== null && <p className={css.small}>{t`At most ${plural({ count: show.limitPerBuyer }, { one: '# ticket', other: '# tickets' })} per buyer.`}</p>}
      </Panel>
      {hall && <OwnSeats {...shop} hall={hall} most={most} />}
      {!hall && show.seats > 0 && (plan.failureReason ? <LoadFailure error={plan.failureReason} retry={() => void plan.refetch()} /> : <TicketSkeletons count={1} />)}
      {/* After the map, which would otherwise move under a finger. */}
      {hall && cart.seats.length > 0 && (
        <Panel>
          <ChosenSeats {...shop} hall={hall} />
        </Panel>
      )}
      <div className={css.checkout} data-ready={count > 0}>
        <p role="status" className={css.total}>
          {count > 0 && (
            <>
              <span>{t`Total for ${plural(count, { one: '# ticket', other: '# tickets' })}`}</span> <strong>{total}</strong>
            </>
          )}
        </p>
        {show.status === 'on_sale' && <Checkout {...shop} hall={hall} label={count > 0 ? t`Reserve ${plural(count, { one: '# ticket', other: '# tickets' })} for ${total}` : null} />}
      </div>
    </div>
  );
}

function Quantity({ category, number, left, accessible, cart, change, room, priced }: Shop & { category: ShowCategory; number: number; left: number; accessible: number }) {
  const quantity = cart.quantities[number] ?? 0;
  const most = Math.max(quantity, Math.min(left - accessible, quantity + room));
  const kind = category.seats === undefined ? t`General admission` : t`Best available seats`;
  return (
    <li className={css.line}>
      <div>
        <strong>{priced(category)}</strong>
        <p className={css.small}>
          {category.sharesWith ? t`Same places as ${{ name: category.sharesWith }}` : kind} · {left === 0 ? <strong className={css.lost}>{t`Sold out`}</strong> : plural({ count: left }, { one: '# left', other: '# left' })}
        </p>
        {accessible > 0 && <p className={css.small}>{t`Wheelchair or companion places among them: ${{ count: accessible }}. Choose those on the map.`}</p>}
      </div>
      <Stepper category={category.name} value={quantity} most={most} onChange={(value) => change({ quantities: { ...cart.quantities, [number]: value } })} />
    </li>
  );
}

function ChosenSeats({ show, hall, cart, change, bits, priced }: Shop & { hall: Hall }) {
  const isLost = (index: number) => bits !== undefined && !isSet(bits, index);
  useAnnounced(cart.seats.some(({ index }) => isLost(index)) ? t`A seat that you chose is no longer available.` : null);
  return (
    <ul className={css.stack}>
      {cart.seats.map((chosen) => {
        const seat = hall.seats[chosen.index];
        const name = seat ? nameWithKind(seat) : '';
        const prices = show.categories.flatMap((each, i): [number, string][] => (quotaOf(each) === quotaOf(show.categories[chosen.category]) ? [[i, priced(each)]] : []));
        const reprice = (value: string) => change({ seats: cart.seats.map((each) => (each === chosen ? { ...each, category: Number(value) } : each)) });
        return (
          <li key={chosen.index} className={css.line}>
            <div>
              <strong>{name}</strong>
              {prices.length > 1 ? <Select hideLabel label={t`Price of ${{ seat: name }}`} value={chosen.category} options={prices} onChange={reprice} /> : <p className={css.small}>{prices[0]?.[1]}</p>}
              {isLost(chosen.index) && <p className={css.lost}>{t`No longer available`}</p>}
            </div>
            <Button look="quiet" aria-label={t`Remove ${{ seat: name }}`} onClick={() => change({ seats: cart.seats.filter((each) => each !== chosen) })}>
              {t`Remove`}
            </Button>
          </li>
        );
      })}
    </ul>
  );
}

function OwnSeats({ show, hall, cart, change, room, most, bits, priced }: Shop & { hall: Hall; most: number }) {
  const chosen = useMemo(() => new Set(cart.seats.map(({ index }) => index)), [cart.seats]);
  const stateOf = useCallback(({ index, kind }: Seat): SeatState => (chosen.has(index) ? 'chosen' : (bits ? isSet(bits, index) : kind !== 'unsold') ? 'free' : 'taken'), [bits, chosen]);
  const numbers = hall.categories.map((name) => show.categories.findIndex((each) => isSameName(each.name, name)));
  const legend = numbers.map((number) => show.categories[number]).map((category) => (category ? priced(category) : ''));
  const onToggle = (seat: Seat) => {
    if (stateOf(seat) !== 'free') change({ seats: cart.seats.filter(({ index }) => index !== seat.index) });
    else if (room <= 0) announce(t`You can choose at most ${plural({ count: most }, { one: '# ticket', other: '# tickets' })}.`);
    else change({ seats: [...cart.seats, { index: seat.index, category: numbers[seat.category] ?? 0 }] });
  };
  const choice = { hall, legend, stateOf, onToggle };
  return (
    <section className={css.stack}>
      <h2>{t`Or choose your own seats`}</h2>
      <SeatList {...choice} />
      <SeatMap {...choice} />
      {room <= 0 && <p>{t`You can choose at most ${plural({ count: most }, { one: '# ticket', other: '# tickets' })}.`}</p>}
    </section>
  );
}

function itemsOf(show: Show, cart: Cart, hall: Hall | undefined): object[] {
  return show.categories.flatMap(({ name: category }, number) => {
    const quantity = cart.quantities[number];
    const seats = cart.seats.filter((each) => each.category === number).flatMap(({ index }) => hall?.seats[index] ?? []);
    const ticketIds = hall ? seats.map((seat) => ticketIdOf(hall, seat)) : [];
    return [...(ticketIds.length > 0 ? [{ category, ticketIds }] : []), ...(quantity ? [{ category, quantity, together: cart.together }] : [])];
  });
}

function Checkout({ show, cart, hall, label }: Shop & { hall: Hall | undefined; label: string | null }) {
  const user = useCurrentUser();
  const client = useQueryClient();
  const reserve = useMutation({
    mutationFn: (sent: Cart) => once<Order>(`show:${show.id}`, '/api/orders', { showId: show.id, items: itemsOf(show, sent, hall) }),
    onSuccess: () => {
      forgetCart(show.id);
      void client.invalidateQueries({ queryKey: keys.myOrders });
    },
  });
  const holdsTooMany = isRefusal(reserve.error, 'too_many_unpaid_places', 400);
  const isReady = label !== null && (cart.seats.length === 0 || hall !== undefined);
  return (
    <>
      <ErrorNotice error={reserve.variables === cart && reserve.error} actions={holdsTooMany && <ButtonLink to="/my-tickets">{t`See my unpaid orders`}</ButtonLink>} />
      {user === null ? (
        <ButtonLink look="primary" to={wayIn()}>
          {t`Sign in to buy`}
        </ButtonLink>
      ) : (
        <Button look="primary" disabled={!isReady} busy={reserve.isPending} onClick={() => reserve.mutate(cart, { onSuccess: ({ id }) => navigate(`/orders/${id}`) })}>
          {label ?? t`Choose your tickets`}
        </Button>
      )}
    </>
  );
}
