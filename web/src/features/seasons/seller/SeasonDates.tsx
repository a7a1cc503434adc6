// Chooses a season's dates among the seller's coming ones, a whole production at a time if wanted.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Check } from '@/components/Check';
import { Loading, NextPage } from '@/components/Loading';
import css from '@/components/office.module.css';
import { serverNow } from '@/lib/clock';
import { keys } from '@/lib/keys';
import { rowsIn, type Schemas, useOwnPages } from '@/lib/office';
import { useConfig } from '@/lib/session';
import { wallClock } from '@/lib/venueTime';
import { localDay, ownZone } from '@/lib/zones';

type Night = Schemas['SeasonNight'];

const dates_per_page = 50;

interface Props {
  /** The saved dates. They are listed even if they are over or cancelled. */
  saved: Night[];
  chosen: string[];
  errors: string[];
  onChange: (showIds: string[]) => void;
}

function byTitleAndVenue(nights: Night[]): Night[][] {
  const groups = new Map<string, Night[]>();
  for (const night of [...nights].sort((a, b) => a.startsAt.localeCompare(b.startsAt))) {
    const key = JSON.stringify([night.title, night.venue]);
    groups.set(key, [...(groups.get(key) ?? []), night]);
  }
  return [...groups.values()];
}

export function SeasonDates({ saved, chosen, errors, onChange }: Props): ReactNode {
  const query = new URLSearchParams({
    from: localDay(new Date(serverNow()), ownZone()),
    timeZone: ownZone(),
    limit: String(Math.min(dates_per_page, useConfig().pageLimitMax)),
  });
  const list = useOwnPages<Schemas['SellerDate']>(keys.shows, `/api/seller/dates?${query}`);
  const coming = rowsIn(list)
    .filter(
      ({ status, show }) =>
        status !== 'draft' &&
        status !== 'cancelled' &&
        !saved.some(({ showId }) => showId === show.id),
    )
    .map(({ status, show }): Night => ({ ...show, showId: show.id, status }));
  const groups = byTitleAndVenue([...saved, ...coming]);
  const choice = (nights: Night[], label: string): ReactNode => {
    const ids = nights.map(({ showId }) => showId);
    const others = chosen.filter((id) => !ids.includes(id));
    return (
      <Check
        key={ids.join()}
        checked={ids.every((id) => chosen.includes(id))}
        onChange={({ target }) => onChange(target.checked ? [...others, ...ids] : others)}
      >
        {label}
      </Check>
    );
  };
  const textOf = ({ startsAt, status }: Night): string =>
    [wallClock(startsAt), status === 'cancelled' && t({ message: 'Cancelled', context: 'show' })]
      .filter(Boolean)
      .join(' · ');
  return (
    <div className={css.stack}>
      <h2>{t`Dates`}</h2>
      <p className="soft">{t`Choose from 2 to 30 published dates. They need the same seating plan, or none.`}</p>
      {!list.data && <Loading query={list} />}
      {list.data && groups.length === 0 && !list.hasNextPage && (
        <p>{t`You have no published dates yet.`}</p>
      )}
      {groups.map((nights) => (
        <fieldset key={nights[0]?.showId} className={css.group}>
          <legend>
            <bdi>{nights[0]?.title}</bdi> · <bdi>{nights[0]?.venue}</bdi>
          </legend>
          {nights.length > 1 && choice(nights, t`All these dates`)}
          <div className={css.choices}>{nights.map((night) => choice([night], textOf(night)))}</div>
        </fieldset>
      ))}
      <NextPage list={list} label={t`List more shows`} />
      <p role="status">{t`Chosen dates: ${{ count: chosen.length }}`}</p>
      {errors.length > 0 && (
        <p role="alert" className={css.lost}>
          {errors.join(' ')}
        </p>
      )}
    </div>
  );
}
