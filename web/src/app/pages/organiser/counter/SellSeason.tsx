// Adds a season to the basket, with seats that are free on all of its dates.
import { t } from '@lingui/core/macro';
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useCallback, useMemo } from 'react';
import { Loading } from '@/components/Loading';
import { ErrorNotice, Notice } from '@/components/Notice';
import css from '@/components/office.module.css';
import { Select } from '@/components/Select';
import { type SeasonDetails, useSeason, useSeasons } from '@/features/seasons/seller/api';
import { SeasonCheckout } from '@/features/seasons/seller/SeasonCheckout';
import { isSameName, planQuery, type Show, showQuery } from '@/features/shows/api';
import { applyUpdate, isSet } from '@/features/shows/availability';
import { type Seat, type SeatState, unpack } from '@/features/shows/map/hall';
import { navigate, useLocation } from '@/lib/router';
import { Counter } from '../seats/Counter';
import type { BasketProps } from './SellTickets';

const poll_ms = 5_000;

/** `added` takes the counter's place once its tickets are in the basket. */
export function SellSeason({ added, ...basket }: BasketProps & { added: ReactNode }): ReactNode {
  const { path, search } = useLocation();
  const { data: seasons = [], failureReason } = useSeasons();
  const id = seasons.find((each) => each.id === search.get('season'))?.id ?? '';
  const options = seasons.map((each): [string, string] => [each.id, each.name]).reverse();
  return (
    <>
      <div className={css.narrow}>
        <Select
          label={t`Season`}
          value={id}
          options={[['', t`Choose a season`], ...options]}
          onChange={(chosen) => navigate(`${path}?sell=season&season=${chosen}`, { replace: true })}
        />
        <ErrorNotice error={failureReason} />
      </div>
      {id && (added || <ChosenSeason key={id} id={id} {...basket} />)}
    </>
  );
}

function ChosenSeason({ id, ...basket }: { id: string } & BasketProps): ReactNode {
  const query = useSeason(id, poll_ms);
  const season = query.data;
  const night = useQuery({ ...showQuery(season?.planShowId ?? ''), enabled: season !== undefined });
  if (!season) return <Loading query={query} />;
  if (season.nights.some(({ status }) => status === 'cancelled'))
    return (
      <Notice tone="wait">{t`A date of this season is cancelled. Remove it from the season to sell the others.`}</Notice>
    );
  return night.data ? (
    <SeasonCounter season={season} night={night.data} {...basket} />
  ) : (
    <Loading query={night} />
  );
}

/** The counter sells a season as one show that has the season's prices and free places. */
function asShow({ id, prices }: SeasonDetails, night: Show): Show {
  const categories = prices.map(({ category: name, price, available }) => {
    const { seats, sharesWith } =
      night.categories.find((each) => isSameName(each.name, name)) ?? {};
    return { name, price, available, seats, sharesWith };
  });
  return { ...night, id, categories, extras: undefined };
}

function SeasonCounter({
  season,
  night,
  ...basket
}: { season: SeasonDetails; night: Show } & BasketProps): ReactNode {
  const show = useMemo(() => asShow(season, night), [season, night]);
  const plan = useQuery(planQuery(night));
  const hall = useMemo(
    () => plan.data && unpack(plan.data, night.seatKinds),
    [plan.data, night.seatKinds],
  );
  const free = useMemo(
    () => applyUpdate(new Uint8Array(), { free: season.freeSeats }),
    [season.freeSeats],
  );
  const hasPrice = useMemo(
    () =>
      hall?.categories.map((name) =>
        show.categories.some((each) => isSameName(each.sharesWith ?? each.name, name)),
      ),
    [hall, show],
  );
  const stateOf = useCallback(
    ({ index, category }: Seat): SeatState =>
      hasPrice?.[category] && isSet(free, index) ? 'free' : 'taken',
    [hasPrice, free],
  );
  return (
    <>
      {show.seats > 0 && (
        <p className="soft">{t`The map offers the seats that are free on all dates.`}</p>
      )}
      <Counter
        show={show}
        seats={{ hall, plan, stateOf, live: undefined }}
        checkout={(selection) => <SeasonCheckout season={season} {...selection} {...basket} />}
      />
    </>
  );
}
