// One customer's tickets at the box office: quantities and chosen seats, followed by a checkout.
import { plural, t } from '@lingui/core/macro';
import { type ReactNode, useMemo, useState } from 'react';
import { Button } from '@/components/Button';
import { Check } from '@/components/Check';
import { outcomeProps } from '@/components/Notice';
import css from '@/components/office.module.css';
import { Select } from '@/components/Select';
import type { Selection } from '@/features/boxOffice/Checkout';
import { type TypedCode, useCode } from '@/features/boxOffice/useCode';
import { hasPlaces, isSameName, type Show, type ShowCategory } from '@/features/shows/api';
import { exchangeFor, withCount } from '@/features/shows/bestAvailable';
import { ExtraList } from '@/features/shows/ExtraList';
import { type ExtraChoice, extraLines, wantedExtras } from '@/features/shows/extras';
import { type Hall, type Seat, ticketIdOf } from '@/features/shows/map/hall';
import { nameWithKind } from '@/features/shows/map/kinds';
import { Stepper } from '@/features/shows/Stepper';
import { useRequestedSeats } from '@/features/shows/useRequestedSeats';
import { priceToPay, totalOf } from '@/features/shows/prices';
import { announce } from '@/lib/announce';
import { ticketsIn } from '@/lib/answers';
import { type Currency, money } from '@/lib/format';
import { useCurrency } from '@/lib/session';
import { SeatPicker } from './SeatPicker';
import { type Seats, useSeats } from './useSeats';

const order_tickets_max = 100;

// Categories go by name here, because their order differs between the answers with and without a code.
interface Cart {
  quantities: Map<string, number>;
  places: { seat: Seat; category: string }[];
  together: boolean;
  extras: ExtraChoice;
}

const quotaOf = (category: ShowCategory | undefined): string | undefined => category?.sharesWith ?? category?.name;

function selectionOf(show: Show, cart: Cart, hall: Hall | undefined, withCode: (category: ShowCategory) => ShowCategory, currency: Currency): Selection {
  const selection: Selection = { items: [], tickets: [], extras: wantedExtras(show.extras ?? [], cart.extras, currency), count: 0, total: 0 };
  const lines = extraLines(show.extras?.map(withCode) ?? [], cart.extras, currency);
  for (const each of show.categories) {
    const category = each.name;
    const quantity = cart.quantities.get(category) ?? 0;
    const ticketIds = hall ? cart.places.filter((place) => place.category === category).map(({ seat }) => ticketIdOf(hall, seat)) : [];
    if (ticketIds.length > 0) selection.items.push({ category, ticketIds });
    if (quantity > 0) selection.items.push({ category, quantity, together: cart.together });
    selection.count += quantity + ticketIds.length;
    lines.push([withCode(each), quantity + ticketIds.length]);
  }
  const seatNames = new Map(cart.places.map(({ seat }) => [hall && ticketIdOf(hall, seat), nameWithKind(seat)]));
  return { ...selection, tickets: ticketsIn(selection.items, (id) => seatNames.get(id) ?? ''), total: totalOf(show, lines, currency) };
}

export function ShowCounter({ show, children }: { show: Show; children: (selection: Selection, code: TypedCode) => ReactNode }): ReactNode {
  const code = useCode(show.id);
  return <Counter show={show} seats={useSeats(show)} applied={code.applied} checkout={(selection) => children(selection, code)} />;
}

interface Props {
  show: Show;
  seats: Seats;
  /** The show with the prices of a promo code. */
  applied?: Show;
  checkout: (selection: Selection) => ReactNode;
}

export function Counter({ show, seats, applied, checkout }: Props): ReactNode {
  const currency = useCurrency();
  const [cart, setCart] = useState<Cart>({ quantities: new Map(), places: [], together: true, extras: {} });
  const chosen = useMemo(() => cart.places.map(({ seat }) => seat), [cart.places]);
  // A season may offer only a reduced price for the seats of a category.
  const named = (name: string | undefined): ShowCategory | undefined => show.categories.find((each) => isSameName(each.name, name ?? '')) ?? show.categories.find((each) => each.sharesWith === name);
  const withCode = (category: ShowCategory): ShowCategory => [...(applied?.categories ?? []), ...(applied?.extras ?? [])].find((each) => each.name === category.name && each.codePrice !== undefined) ?? category;
  const priced = (category: ShowCategory | undefined): string => (category ? `${category.name} · ${money(priceToPay(withCode(category)), currency)}` : '');
  // A seat that somebody else has taken stays in the list, but is neither counted nor sold.
  const requested = useRequestedSeats(`counter:${show.id}`, seats.hall);
  const wanted = cart.places.filter(({ seat }) => requested.has(seat.index) || seats.stateOf(seat) !== 'taken');
  const selection = selectionOf(show, { ...cart, places: wanted }, seats.hall, withCode, currency);
  const room = order_tickets_max - selection.count;
  const add = (seat: Seat): void => {
    const own = named(seats.hall?.categories[seat.category]);
    const seated = show.categories.filter((each) => each.seats);
    const quantityOf = ({ name }: ShowCategory): number => cart.quantities.get(name) ?? 0;
    const { replaced, category = own } = exchangeFor(seated.filter((each) => quotaOf(each) === quotaOf(own)), seated, quantityOf);
    const quantities = replaced ? new Map(cart.quantities).set(replaced.name, quantityOf(replaced) - 1) : cart.quantities;
    if (room <= 0 && !replaced) announce(t`You can choose at most ${plural({ count: order_tickets_max }, { one: '# ticket', other: '# tickets' })}.`);
    else setCart({ ...cart, quantities, places: [...cart.places, { seat, category: category?.name ?? '' }] });
  };
  const remove = ({ index }: Seat): void => setCart({ ...cart, places: cart.places.filter(({ seat }) => seat.index !== index) });

  const quantityLine = (category: ShowCategory, position: number): ReactNode => {
    // The live counts leave out hidden categories, which are listed last.
    const left = seats.live?.categories[position] ?? category.available ?? 0;
    const accessible = seats.live?.accessible?.[position] ?? category.accessible ?? 0;
    const count = (cart.quantities.get(category.name) ?? 0) + wanted.filter((place) => place.category === category.name).length;
    const setCount = (total: number): void => {
      const { quantity, seats: places } = withCount(wanted, category.name, total);
      setCart({ ...cart, places, quantities: new Map(cart.quantities).set(category.name, quantity) });
    };
    const notes = [category.hidden && t`Hidden from buyers`, left === 0 ? t`Sold out` : plural({ count: left }, { one: '# left', other: '# left' })];
    return (
      <li key={category.name} className={css.line}>
        <div>
          <strong dir="auto">{priced(category)}</strong>
          <p className={css.small}>{notes.filter(Boolean).join(' · ')}</p>
        </div>
        <Stepper category={category.name} value={count} most={Math.max(count, Math.min(left - accessible, count + room))} onChange={setCount} />
      </li>
    );
  };
  const seatLine = (place: Cart['places'][number]): ReactNode => {
    const [seat, state] = [nameWithKind(place.seat), seats.stateOf(place.seat)];
    const prices = show.categories.filter((each) => quotaOf(each) === quotaOf(named(place.category))).map((each): [string, string] => [each.name, priced(each)]);
    const reprice = (category: string): void => setCart({ ...cart, places: cart.places.map((each) => (each === place ? { ...each, category } : each)) });
    return (
      <li key={place.seat.index} className={css.line}>
        <div>
          <strong dir="auto">{seat}</strong>
          {prices.length > 1 ? <Select hideLabel label={t`Price of ${seat}`} value={place.category} options={prices} onChange={reprice} /> : <p className={css.small}>{prices[0]?.[1]}</p>}
          {state === 'held' && <p className={css.small}>{t`House seat`}</p>}
          {state === 'taken' && <p className={css.lost}>{t`No longer available`}</p>}
        </div>
        <Button look="quiet" aria-label={t`Remove ${seat}`} onClick={() => remove(place.seat)}>
          {t`Remove`}
        </Button>
      </li>
    );
  };
  const seated = show.categories.reduce((sum, each) => sum + (each.seats ? (cart.quantities.get(each.name) ?? 0) : 0), 0);

  return (
    <div className={css.counter} data-seated={show.seats > 0}>
      <div className={css.card}>
        <h3 {...outcomeProps}>{t`Tickets`}</h3>
        <ul className={css.stack}>{show.categories.map((category, position) => hasPlaces(category) && quantityLine(category, position))}</ul>
        {seated > 1 && <Check checked={cart.together} onChange={({ target }) => setCart({ ...cart, together: target.checked })}>{t`Seats next to each other`}</Check>}
        {show.extras && <h3>{t`Extras`}</h3>}
        {show.extras && <ExtraList extras={show.extras.map(withCode)} choice={cart.extras} onChange={(extras) => setCart({ ...cart, extras })} />}
      </div>
      {show.seats > 0 && <SeatPicker seats={seats} chosen={chosen} legendOf={(name) => priced(named(name))} onAdd={add} onRemove={remove} />}
      {/* The chosen seats come after the map, which would otherwise move under a finger. */}
      <div className={css.stack}>
        {cart.places.length > 0 && (
          <ul className={css.card} aria-label={t`Chosen seats`}>
            {cart.places.map(seatLine)}
          </ul>
        )}
        {checkout(selection)}
      </div>
    </div>
  );
}
