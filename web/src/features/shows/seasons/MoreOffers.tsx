// Links to the seasons and the gift cards of some sellers.
import { t } from '@lingui/core/macro';
import { useQueries } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Section } from '@/components/Page';
import { money } from '@/lib/format';
import { seasonText } from '@/lib/occasion';
import { Link } from '@/lib/router';
import { giftCardsPath, offersQuery, seasonPath } from '@/lib/sellerOffers';
import { useCurrency } from '@/lib/session';
import type { Show } from '../api';
import css from '../shows.module.css';

const sellers_max = 4; // each is a request

/** For the sellers of these shows. With `night`, only the seasons that include that show are listed. */
export function MoreOffers({ shows, night }: { shows: Show[]; night?: string }): ReactNode {
  const currency = useCurrency();
  const sellers = shows
    .filter((show, at) => shows.findIndex(({ userId }) => userId === show.userId) === at)
    .slice(0, sellers_max);
  const offers = useQueries({ queries: sellers.map(({ userId }) => offersQuery(userId)) }).map(
    ({ data }) => data,
  );
  const seasons = offers
    .flatMap((each) => each?.seasons ?? [])
    .filter(({ showIds }) => !night || showIds.includes(night));
  const issuers = sellers.filter((_, at) => offers[at]?.giftCards);
  if (seasons.length + issuers.length === 0) return null;
  return (
    <Section
      title={
        issuers.length === 0
          ? t`Season tickets`
          : seasons.length === 0
            ? t`Gift cards`
            : t`Season tickets and gift cards`
      }
    >
      <ul className={css.dates}>
        {seasons.map((season) => (
          <li key={season.id}>
            <Link to={seasonPath(season)} dir="auto">
              <strong>{season.name}</strong>
            </Link>
            <p className={css.dateFacts}>
              <span>{seasonText(season.showIds.length)}</span>
              <span>{t`from ${{ price: money(Math.min(...season.prices.map(({ price }) => price)), currency) }}`}</span>
            </p>
          </li>
        ))}
        {issuers.map(({ userId, organizer, venue }) => (
          <li key={userId}>
            <Link to={giftCardsPath(userId)}>
              <strong>{t`Buy a gift card`}</strong>
            </Link>
            <p className={css.dateFacts} dir="auto">
              {organizer || venue}
            </p>
          </li>
        ))}
      </ul>
    </Section>
  );
}
