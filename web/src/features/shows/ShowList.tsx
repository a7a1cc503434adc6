// Shows as posters.
import { t } from '@lingui/core/macro';
import { type InfiniteData, keepPreviousData, useInfiniteQuery, type UseInfiniteQueryResult } from '@tanstack/react-query';
import { Artwork } from '@/components/Artwork';
import { Button } from '@/components/Button';
import { Empty, LoadFailure, TicketSkeletons } from '@/components/Page';
import { posterStockOf } from '@/components/seed';
import type { Answer } from '@/lib/api';
import { money } from '@/lib/format';
import { Link } from '@/lib/router';
import { useCurrency } from '@/lib/session';
import { venueTime } from '@/lib/venueTime';
import { hasPlaces, type Show } from './api';
import { cardIdOf, cardsOf, showListQuery } from './cards';
import { fullPriceOf, includedText } from './prices';
import css from './posters.module.css';
import { showStates } from './states';

const eager_posters = 4;

/** A seller's own shows. */
export function ShowList({ path, organisation }: { path: string; organisation?: string }) {
  const list = useInfiniteQuery({ ...showListQuery(path, organisation), placeholderData: keepPreviousData });
  return isEmpty(list) ? <Empty title={t`No shows found`} /> : <Posters list={list} manage />;
}

type List = UseInfiniteQueryResult<InfiniteData<Answer<Show[]>>>;

export const isEmpty = ({ data, hasNextPage }: List): boolean => data?.pages.every((page) => page.data.length === 0) === true && !hasNextPage;

export function Posters({ list, manage = false }: { list: List; manage?: boolean }) {
  if (!list.data) return list.failureReason ? <LoadFailure error={list.failureReason} retry={() => void list.refetch()} /> : <TicketSkeletons count={2} />;
  return (
    <>
      <ul className={css.cards}>
        {cardsOf(list.data.pages.flatMap((page) => page.data)).map((show, i) => (
          <ShowCard key={cardIdOf(show)} show={show} isEager={i < eager_posters} to={`/${show.productionId ? 'productions' : 'shows'}/${cardIdOf(show)}${manage ? '/manage' : ''}`} />
        ))}
      </ul>
      {list.hasNextPage && (
        <Button busy={list.isFetchingNextPage} onClick={() => void list.fetchNextPage()}>
          {t`More shows`}
        </Button>
      )}
    </>
  );
}

function ShowCard({ show, to, isEager }: { show: Show; to: string; isEager: boolean }) {
  const id = cardIdOf(show);
  const currency = useCurrency();
  const prices = show.categories.filter((each) => hasPlaces(each) && !each.hidden).map(fullPriceOf);
  const included = Math.max(0, ...prices) > 0 && includedText(show, currency);
  const isSoldOut = show.status === 'on_sale' && show.soldOut;
  const isClosed = isSoldOut || ['stopped', 'ended', 'cancelled'].includes(show.status);
  return (
    <li className={css.card} data-stock={posterStockOf(id)}>
      <div className={css.poster}>{show.picture ? <img src={show.picture.small} alt="" loading={isEager ? 'eager' : 'lazy'} /> : <Artwork id={id} />}</div>
      <time dateTime={show.startsAtUtc}>{venueTime(show.startsAt, show.timeZone)}</time>
      {show.otherDates && <p className={css.moreDates}>{t`and other dates`}</p>}
      <h2 dir="auto">
        <Link to={to}>{show.productionTitle ?? show.title}</Link>
      </h2>
      <p dir="auto">{show.venue}</p>
      <p className={css.stub}>
        {isSoldOut && show.otherDates ? <span>{t`See all dates`}</span> : <span className={isClosed ? css.closed : undefined}>{isSoldOut ? t`Sold out` : showStates()[show.status]}</span>}
        {prices.length > 0 && <strong>{Math.max(...prices) === 0 ? t`Free` : t`from ${{ price: money(Math.min(...prices), currency) }}`}</strong>}
      </p>
      {included && <p className={css.included}>{included}</p>}
    </li>
  );
}
