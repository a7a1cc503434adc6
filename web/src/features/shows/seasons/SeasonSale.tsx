// A season's public page: its nights, its prices, and the seats that are free on all nights.
import { t } from '@lingui/core/macro';
import { useQueries, useQuery } from '@tanstack/react-query';
import { type ReactNode, useMemo } from 'react';
import { Loading } from '@/components/Loading';
import { Notice } from '@/components/Notice';
import office from '@/components/office.module.css';
import { Page, PageHead, Section, TicketSkeletons } from '@/components/Page';
import { hasStatus, send } from '@/lib/api';
import { seasonText } from '@/lib/occasion';
import { Link } from '@/lib/router';
import type { Schemas } from '@/lib/schema';
import { venueTime } from '@/lib/venueTime';
import { isSameName, type Show, showKey, showQuery } from '../api';
import { applyUpdate } from '../availability';
import { TicketChoice } from '../BuyTickets';
import type { Offer } from '../offers';
import css from '../shows.module.css';
import { showStates } from '../states';

type Season = Schemas['SeasonDetails'];

const poll_ms = 5_000; // each read asks every night

export function SeasonSale({ sellerId, id }: { sellerId: string; id: string }): ReactNode {
  const path = `/api/sellers/${sellerId}/seasons/${id}`;
  const query = useQuery({
    queryKey: showKey('season', sellerId, id),
    queryFn: async ({ signal }) => (await send<Season>('GET', path, { signal, fresh: true })).data,
    refetchInterval: ({ state }) => state.data !== undefined && poll_ms,
    staleTime: 0,
  });
  const season = hasStatus(query.error, 404) ? undefined : query.data;
  if (!season) return <Loading query={query} />;
  const { name, description, nights, onSale } = season;
  const isSelling = onSale && nights.every(({ status }) => status === 'on_sale');
  return (
    <div className={css.frame}>
      <Page title={name}>
        <PageHead title={<bdi>{name}</bdi>} lead={seasonText(nights.length)} />
        {description && (
          <p className={office.text} dir="auto">
            {description}
          </p>
        )}
        <Section title={t`Dates`}>
          <ul className={css.dates}>
            {nights.map(({ showId, title, startsAt, timeZone, venue, status }) => (
              <li key={showId}>
                <time>{venueTime(startsAt, timeZone)}</time>
                <Link to={`/shows/${showId}`} dir="auto">
                  {title}
                </Link>
                <p className={css.dateFacts}>
                  <bdi>{venue}</bdi>
                  {status !== 'on_sale' && <span className={css.lost}>{showStates()[status]}</span>}
                </p>
              </li>
            ))}
          </ul>
        </Section>
        {isSelling ? (
          <Seats season={season} path={`${path}/orders`} />
        ) : (
          <Notice tone="wait" title={t`This season ticket is not on sale online`}>
            {onSale && t`It is sold only while all its dates are on sale.`}
          </Notice>
        )}
      </Page>
    </div>
  );
}

function Seats({ season, path }: { season: Season; path: string }): ReactNode {
  const reads = useQueries({ queries: season.showIds.map(showQuery) });
  const nights = reads.flatMap(({ data }) => data ?? []);
  const night = nights.find(({ id }) => id === season.planShowId);
  const bits = useMemo(
    () => applyUpdate(new Uint8Array(), { free: season.freeSeats }),
    [season.freeSeats],
  );
  if (!night || nights.length < reads.length) {
    const failed = reads.find(({ failureReason }) => failureReason);
    return failed ? <Loading query={failed} /> : <TicketSkeletons count={1} />;
  }
  const offers = offersOf(season.prices, night);
  const asked = new Map(
    nights.flatMap(({ questions = [] }) => questions).map((each) => [each.id, each]),
  );
  // One night gives the plan, and all give their questions. Extras and a night's terms do not apply.
  const show = {
    ...night,
    questions: asked.size > 0 ? [...asked.values()] : undefined,
    needsAccount: nights.some(({ needsAccount }) => needsAccount),
    categories: offers,
    extras: [],
    bookingFee: 0,
    payLaterDays: undefined,
    returnHoursBefore: undefined,
    exchangeHoursBefore: undefined,
  };
  return (
    <>
      <p>
        {night.seats > 0
          ? t`Each ticket is for all dates, in the same seat. The map shows the seats that are free on all of them.`
          : t`Each ticket is for all dates.`}
      </p>
      <TicketChoice show={show} product={{ id: season.id, path }} offers={offers} bits={bits} />
    </>
  );
}

function offersOf(prices: Season['prices'], night: Show): Offer[] {
  return prices.map(({ category: name, price, available, singlePrice }, number) => {
    const { seats, sharesWith, planLabel } =
      night.categories.find((each) => isSameName(each.name, name)) ?? {};
    return {
      name,
      price,
      singlePrice,
      seats,
      sharesWith,
      planLabel,
      number,
      left: available,
      accessible: 0,
    };
  });
}
