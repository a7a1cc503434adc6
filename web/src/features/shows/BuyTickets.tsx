// One order for any mix of quantities and chosen seats.
import { plural, t } from '@lingui/core/macro';
import { useQuery } from '@tanstack/react-query';
import { lazy, Suspense, useCallback, useMemo, useState } from 'react';
import { Button, ButtonLink } from '@/components/Button';
import controls from '@/components/controls.module.css';
import { Notice } from '@/components/Notice';
import { LoadFailure, Panel, TicketSkeletons } from '@/components/Page';
import { Select } from '@/components/Select';
import { announce, useAnnounced } from '@/lib/announce';
import { answersBody, ticketsIn } from '@/lib/answers';
import { serverNow } from '@/lib/clock';
import type { Exchange } from '@/lib/exchange';
import { money } from '@/lib/format';
import { patiently } from '@/lib/patiently';
import type { Schemas } from '@/lib/schema';
import { seatText } from '@/lib/seat';
import { useCurrency } from '@/lib/session';
import { venueTime } from '@/lib/venueTime';
import { hasPlaces, planQuery, type Resale, type Show } from './api';
import { isSet, useAvailability } from './availability';
import { exchangeFor, withCount } from './bestAvailable';
import { Checkout } from './Checkout';
import { chosenAmong, extraLines, wantedExtras } from './extras';
import { type Hall, type Seat, type SeatState, ticketIdOf, unpack } from './map/hall';
import { nameWithKind } from './map/kinds';
import { SeatList } from './map/SeatList';
import { SeatMap } from './map/SeatMap';
import { isPresale, type Offer, offersFor, offersOf, takesCode } from './offers';
import type { Product } from './placeOrder';
import { exchangeText, fullPriceOf, includedText, priceToPay, returnText, totalOf } from './prices';
import css from './shows.module.css';
import { Stepper } from './Stepper';
import { type Cart, linkWith, useCart } from './useCart';
import { useRequestedSeats } from './useRequestedSeats';

const Additions = lazy(async () => ({ default: (await patiently(() => import('./Additions'))).Additions }));

const order_tickets_max = 100;
const no_resales: Resale[] = [];

interface Shop {
  show: Show;
  offers: Offer[];
  cart: Cart;
  seats: Cart['seats']; // those of the cart that are offered
  change: (change: Partial<Cart>) => void;
  roomFor: (offer: Offer) => number; // for more tickets in the cart
  bits: Uint8Array | undefined;
  priced: (offer: Offer) => string;
}

const isLost = (bits: Uint8Array | undefined, index: number): boolean => bits !== undefined && !isSet(bits, index);
const countOf = (cart: Cart, { number }: Offer): number => (cart.quantities[number] ?? 0) + cart.seats.filter(({ category }) => category === number).length;
const sumOf = (offers: Offer[], amountOf: (offer: Offer) => number): number => offers.reduce((sum, offer) => sum + amountOf(offer), 0);
const codeLimitText = (count: number): string => t`The code is for at most ${plural(count, { one: '# ticket', other: '# tickets' })}.`;

interface Modes {
  resales?: Resale[];
  exchange?: Exchange;
  isWaiting?: boolean;
  isFramed?: boolean;
}

/** A visitor who `isWaiting` can choose, but not order yet. A page that `isFramed` hands the choice to the shop's own. */
export function BuyTickets({ show, ...modes }: Modes & { show: Show }) {
  const live = useAvailability(show, modes.isWaiting || modes.isFramed ? 'idle' : 'live');
  const offers = useMemo(() => offersOf(show, live), [show, live]);
  return <TicketChoice show={show} product={{ id: show.id }} offers={offers} bits={live?.bits} {...modes} />;
}

/** The same for any product that is sold in the show's hall. `bits` has the free seats. */
export function TicketChoice({ show, product, offers, bits, resales = no_resales, exchange, isWaiting = false, isFramed = false }: Modes & Pick<Shop, 'show' | 'offers' | 'bits'> & { product: Product }) {
  const currency = useCurrency();
  const plan = useQuery(planQuery(show));
  const hall = useMemo(() => plan.data && unpack(plan.data, show.seatKinds), [plan.data, show.seatKinds]);
  // The cart may hold categories of a code that was removed. Only what is offered counts.
  const [cart, change] = useCart(product.id);
  const seats = useMemo(() => cart.seats.filter(({ category }) => offers.some(({ number }) => number === category)), [cart.seats, offers]);
  // A seat that somebody else has taken stays in the list, but is neither counted nor ordered.
  const requested = useRequestedSeats(`show:${product.id}`, hall);
  const wanted = { ...cart, seats: cart.seats.filter(({ index }) => requested.has(index) || !isLost(bits, index)) };
  const count = sumOf(offers, (offer) => countOf(wanted, offer));
  const withCode = sumOf(offers.filter(takesCode), (offer) => countOf(wanted, offer));
  const extras = show.extras?.filter((each) => each.onSale !== false && (!each.hidden || takesCode(each))) ?? [];
  const choice = cart.extras ?? {};
  const amount = totalOf(show, [...offers.map((offer): [Offer, number] => [offer, countOf(wanted, offer)]), ...extraLines(extras, choice, currency)], currency);
  const items = itemsOf(offers, wanted, hall);
  const seatNames = new Map(seats.flatMap(({ index }) => (hall?.places[index] ? [[ticketIdOf(hall, hall.places[index]), nameWithKind(hall.places[index])]] : [])));
  const tickets = ticketsIn(items, (id) => seatNames.get(id) ?? '');
  const mayPayLater = show.payLaterDays !== undefined && amount > 0 && !exchange;
  // Without answers, an exchange keeps those of the old tickets.
  const questions = exchange && !Object.values(cart.answers ?? {}).some(Boolean) ? undefined : show.questions;
  const additions = { extras: wantedExtras(extras, choice, currency), ...answersBody(questions, tickets, cart.answers) };
  const usesCode = withCode > 0 || chosenAmong(extras, choice).some(takesCode);
  const [refusal, setRefusal] = useState<unknown>();
  const total = amount === 0 ? t`Free` : money(amount, currency);
  const most = Math.min(order_tickets_max, show.limitPerBuyer ?? Infinity);
  const mostWithCode = show.code?.maxTickets ?? Infinity;
  const roomFor = (offer: Offer) => Math.min(most - count, takesCode(offer) ? mostWithCode - withCode : Infinity);
  const priced = (offer: Offer) => `${offer.name} · ${priceToPay(offer) === 0 ? t`Free` : money(priceToPay(offer), currency)}`;
  const shop: Shop = { show, offers, cart, seats, change, roomFor, bits, priced };
  const seated = sumOf(offers, (offer) => (offer.seats ? (cart.quantities[offer.number] ?? 0) : 0));
  const included = offers.some((offer) => priceToPay(offer) > 0) && includedText(show, currency);
  const fullText = count >= most ? t`You can choose at most ${plural({ count: most }, { one: '# ticket', other: '# tickets' })}.` : withCode >= mostWithCode ? codeLimitText(mostWithCode) : null;
  const isOverCode = withCode > mostWithCode;
  const reserving = amount === 0 ? t`Reserve ${plural(count, { one: '# free ticket', other: '# free tickets' })}` : t`Reserve ${plural(count, { one: '# ticket', other: '# tickets' })} for ${total}`;
  const isReady = count > 0 && !isOverCode && (seats.length === 0 || hall !== undefined);
  const label = !isReady ? null : exchange ? t`Reserve, and see the difference` : reserving;
  const handOver = <a className={`${controls.button} ${count > 0 ? controls.primary : controls.plain}`} href={linkWith(show.id, wanted)} target="_top">{t`Continue in the shop`}</a>;
  return (
    <div className={css.buying} data-seated={show.seats > 0}>
      <Panel>
        <h2>{t`Tickets`}</h2>
        <ul className={css.stack}>
          {offers.map((offer) => hasPlaces(offer) && <Quantity key={offer.name} {...shop} cart={wanted} offer={offer} />)}
        </ul>
        {show.categories.map(({ name, hidden, onSale, saleOpensAt, saleOpensAtUtc }) => onSale === false && !hidden && (
          <p key={name} className={css.small} dir="auto">{saleOpensAt && Date.parse(saleOpensAtUtc ?? '') > serverNow() ? t`${name} goes on sale on ${{ time: venueTime(saleOpensAt, show.timeZone) }}.` : t`${name} is no longer on sale.`}</p>
        ))}
        {included && <p className={css.small}>{included}</p>}
        {show.returnHoursBefore !== undefined && <p className={css.small}>{returnText(show, currency)}</p>}
        {show.exchangeHoursBefore !== undefined && <p className={css.small}>{exchangeText(show, currency)}</p>}
        {seated > 1 && (
          <label className={css.check}>
            <input type="checkbox" checked={cart.together} onChange={(event) => change({ together: event.target.checked })} />
            {t`Seats next to each other`}
          </label>
        )}
        {show.limitPerBuyer !== null && <p className={css.small}>{t`At most ${plural({ count: show.limitPerBuyer }, { one: '# ticket', other: '# tickets' })} per buyer.`}</p>}
        {mostWithCode < most && <p className={css.small}>{codeLimitText(mostWithCode)}</p>}
        {isFramed && show.seats > 0 && <div className={css.aboveMap}>{handOver}</div>}
      </Panel>
      {hall && <OwnSeats {...shop} hall={hall} resales={resales} fullText={fullText} />}
      {!hall && show.seats > 0 && (plan.failureReason ? <LoadFailure error={plan.failureReason} retry={() => void plan.refetch()} /> : <TicketSkeletons count={1} />)}
      {/* After the map, which would otherwise move under a finger. */}
      {hall && seats.length > 0 && (
        <Panel>
          <ChosenSeats {...shop} hall={hall} />
        </Panel>
      )}
      <Suspense fallback={null}>{count > 0 && !isFramed && (extras.length > 0 || show.questions !== undefined || mayPayLater) && <Additions {...{ show, extras, tickets, mayPayLater, cart, change }} isExchange={exchange !== undefined} error={refusal} />}</Suspense>
      <div className={css.checkout} data-ready={count > 0}>
        <p role="status" className={css.total}>
          {count > 0 && (
            <>
              <span>{t`Total for ${plural(count, { one: '# ticket', other: '# tickets' })}`}</span> <strong>{total}</strong>
            </>
          )}
        </p>
        {isOverCode && <Notice tone="bad">{codeLimitText(mostWithCode)}</Notice>}
        {isWaiting && <p>{t`You can order when it is your turn. Nothing is reserved until then.`}</p>}
        {isFramed && count > 0 && (
          <>
            {handOver}
            <p className={css.small}>{t`Nothing is reserved until you order there.`}</p>
          </>
        )}
        {/* The server refuses a code that applies to none of the tickets. */}
        {!isWaiting && !isFramed && (show.status === 'on_sale' || isPresale(show)) && <Checkout {...{ show, product, exchange, cart, label }} wish={{ items, ...additions }} later={mayPayLater ? cart.later : undefined} isFree={amount === 0} code={usesCode ? show.code?.code : undefined} onRefused={setRefusal} />}
      </div>
    </div>
  );
}

function Quantity({ show, offer, cart, change, roomFor, priced }: Shop & { offer: Offer }) {
  const currency = useCurrency();
  const { number, left, accessible } = offer;
  const count = countOf(cart, offer);
  const most = Math.max(count, Math.min(left - accessible, count + roomFor(offer)));
  const setCount = (wanted: number): void => {
    const { quantity, seats } = withCount(cart.seats, number, wanted);
    change({ seats, quantities: { ...cart.quantities, [number]: quantity } });
  };
  const owner = show.categories.find(({ name, hidden }) => name === offer.sharesWith && !hidden);
  const kind = offer.seats === undefined ? t`General admission` : count > (cart.quantities[number] ?? 0) ? t`With seats that you chose` : t`Best available seats`;
  return (
    <li className={css.line}>
      <div>
        <strong>{priced(offer)}</strong>
        {priceToPay(offer) < fullPriceOf(offer) && <p className={css.small}>{t`${{ price: money(fullPriceOf(offer), currency) }} without the code`}</p>}
        {offer.singlePrice !== undefined && offer.singlePrice > offer.price && <p className={css.small}>{t`${{ price: money(offer.singlePrice, currency) }} as single tickets`}</p>}
        <p className={css.small}>
          {owner ? t`Same places as ${{ name: owner.name }}` : kind} · {left === 0 ? <strong className={css.lost}>{t`Sold out`}</strong> : plural({ count: left }, { one: '# left', other: '# left' })}
        </p>
        {offer.saleClosesAt && <p className={css.small}>{t`On sale until ${{ time: venueTime(offer.saleClosesAt, show.timeZone) }}`}</p>}
        {offer.entry && <p className={css.small}>{offer.entry === 'daily' ? t`Admits once on each day` : t`Admits from ${{ before: offer.entryMinutesBefore ?? 0 }} minutes before the start until ${{ after: offer.entryMinutesAfter ?? 0 }} minutes after it`}</p>}
        {accessible > 0 && <p className={css.small}>{t`Wheelchair or companion places among them: ${{ count: accessible }}. Choose those on the map.`}</p>}
      </div>
      <Stepper category={offer.name} value={count} most={most} onChange={setCount} />
    </li>
  );
}

function ChosenSeats({ offers, hall, cart, seats, change, bits, priced }: Shop & { hall: Hall }) {
  useAnnounced(seats.some(({ index }) => isLost(bits, index)) ? t`A seat that you chose is no longer available.` : null);
  return (
    <ul className={css.stack}>
      {seats.map((chosen) => {
        const seat = hall.places[chosen.index];
        const name = seat ? nameWithKind(seat) : '';
        const prices = offersFor(offers, hall.categories[seat?.category ?? -1] ?? '').map((offer): [number, string] => [offer.number, priced(offer)]);
        const reprice = (value: string) => change({ seats: cart.seats.map((each) => (each === chosen ? { ...each, category: Number(value) } : each)) });
        return (
          <li key={chosen.index} className={css.line}>
            <div>
              <strong>{name}</strong>
              {prices.length > 1 ? <Select hideLabel label={t`Price of ${{ seat: name }}`} value={chosen.category} options={prices} onChange={reprice} /> : <p className={css.small}>{prices[0]?.[1]}</p>}
              {isLost(bits, chosen.index) && <p className={css.lost}>{t`No longer available`}</p>}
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

const bringIntoView = (element: HTMLElement | null): void => void element?.scrollIntoView({ block: 'nearest' });

function OwnSeats({ seats, offers, hall, cart, change, roomFor, fullText, bits, priced, resales }: Shop & { hall: Hall; resales: Resale[]; fullText: string | null }) {
  const currency = useCurrency();
  const resold = useMemo(() => new Map(resales.map((offer) => [offer.index, offer])), [resales]);
  const [tapped, setTapped] = useState(-1);
  const chosen = useMemo(() => new Set(seats.map(({ index }) => index)), [seats]);
  const offered = useMemo(() => hall.categories.map((name) => offersFor(offers, name)), [hall, offers]);
  const stateOf = useCallback(
    ({ index, kind, category }: Seat): SeatState => (chosen.has(index) ? 'chosen' : resold.has(index) ? 'resale' : offered[category]?.length && (bits ? isSet(bits, index) : kind !== 'unsold') ? 'free' : 'taken'),
    [bits, chosen, offered, resold],
  );
  const legend = offered.map(([first]) => (first ? priced(first) : ''));
  const onToggle = (seat: Seat) => {
    setTapped(seat.index);
    const others = cart.seats.filter(({ index }) => index !== seat.index);
    const fitting = offered[seat.category] ?? [];
    const quantityOf = ({ number }: Offer): number => cart.quantities[number] ?? 0;
    const { replaced, category } = exchangeFor(fitting, offers.filter((each) => each.seats), quantityOf);
    const offer = category ?? fitting.find((each) => replaced !== undefined || roomFor(each) > 0);
    const quantities = replaced ? { ...cart.quantities, [replaced.number]: quantityOf(replaced) - 1 } : cart.quantities;
    if (stateOf(seat) !== 'free') change({ seats: others });
    else if (offer) change({ quantities, seats: [...others, { index: seat.index, category: offer.number }] });
    else if (fullText) announce(fullText);
  };
  const onStanding = (name: string): void => {
    const [offer] = offersFor(offers, name);
    const quantity = offer ? (cart.quantities[offer.number] ?? 0) : 0;
    if (offer && quantity < offer.left && roomFor(offer) > 0) change({ quantities: { ...cart.quantities, [offer.number]: quantity + 1 } });
    else if (fullText) announce(fullText);
  };
  const choice = { hall, legend, stateOf, onToggle, onStanding };
  const resale = resold.get(tapped);
  return (
    <section className={css.stack}>
      <h2>{t`Or choose your own seats`}</h2>
      <SeatList {...choice} />
      <SeatMap {...choice} hasResales={resales.some(({ seat }) => seat)} />
      {resale && (
        <div key={resale.id} ref={bringIntoView} className={css.resale}>
          <Notice title={`${seatText(resale)} · ${money(resale.price, currency)}`} actions={<ButtonLink to={`/tickets/${resale.id}`}>{t`Go to this resale`}</ButtonLink>}>
            {t`Another buyer is reselling this seat. You pay for it in a separate order.`}
          </Notice>
        </div>
      )}
      {fullText && <p>{fullText}</p>}
    </section>
  );
}

function itemsOf(offers: Offer[], cart: Cart, hall: Hall | undefined): NonNullable<Schemas['BoxOfficeSale']['items']> {
  return offers.flatMap(({ name: category, number }) => {
    const quantity = cart.quantities[number];
    const seats = cart.seats.filter((each) => each.category === number).flatMap(({ index }) => hall?.places[index] ?? []);
    const ticketIds = hall ? seats.map((seat) => ticketIdOf(hall, seat)) : [];
    return [...(ticketIds.length > 0 ? [{ category, ticketIds }] : []), ...(quantity ? [{ category, quantity, together: cart.together }] : [])];
  });
}
