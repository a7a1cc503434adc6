// Shows as cards, and the filters above them.
import { t } from '@lingui/core/macro';
import { keepPreviousData, useInfiniteQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { Empty, LoadFailure, TicketSkeletons } from '@/components/Page';
import { money } from '@/lib/format';
import { Link, navigate, useLocation } from '@/lib/router';
import { useCurrency } from '@/lib/session';
import { venueTime } from '@/lib/venueTime';
import { hasPlaces, showListQuery } from './api';
import { type Card, cardsOf } from './cards';
import { fullPriceOf, includedText } from './prices';
import css from './shows.module.css';
import { showStates } from './states';

const typing_pause_ms = 250;
const paper_stocks = 7;

export function ShowSearch() {
  const { search } = useLocation();
  const [filter, setFilter] = useState({ q: search.get('q') ?? '', from: search.get('from') ?? '', to: search.get('to') ?? '' });
  // A year that is still being typed begins with zeros.
  const typed = new URLSearchParams(Object.entries(filter).filter(([name, value]) => value && (name === 'q' || !value.startsWith('0')))).toString();
  const [query, setQuery] = useState(typed);
  useEffect(() => {
    if (typed === query) return;
    const timer = setTimeout(() => {
      setQuery(typed);
      navigate(typed ? `/shows?${typed}` : '/shows', { replace: true });
    }, typing_pause_ms);
    return () => clearTimeout(timer);
  }, [typed, query]);
  return (
    <>
      <div role="search" className={css.filters}>
        <Field type="search" label={t`Search shows`} maxLength={100} value={filter.q} onChange={(event) => setFilter({ ...filter, q: event.target.value })} />
        <Field type="date" label={t`From`} value={filter.from} onChange={(event) => setFilter({ ...filter, from: event.target.value })} />
        <Field type="date" label={t`Until`} value={filter.to} onChange={(event) => setFilter({ ...filter, to: event.target.value })} />
      </div>
      <ShowList path={`/api/shows?limit=24&${query}`} />
    </>
  );
}

export function ShowList({ path, manage = false, organisation }: { path: string; manage?: boolean; organisation?: string }) {
  const list = useInfiniteQuery({ ...showListQuery(path, organisation), placeholderData: keepPreviousData });
  if (!list.data) return list.failureReason ? <LoadFailure error={list.failureReason} retry={() => void list.refetch()} /> : <TicketSkeletons count={2} />;
  const shows = list.data.pages.flatMap((page) => page.data);
  if (shows.length === 0 && !list.hasNextPage) return <Empty title={t`No shows found`} />;
  return (
    <>
      <ul className={css.cards}>
        {cardsOf(shows).map((card) => (
          <ShowCard key={card.id} card={card} to={`/${card.lead.productionId ? 'productions' : 'shows'}/${card.id}${manage ? '/manage' : ''}`} />
        ))}
      </ul>
      {list.hasNextPage && (
        <Button busy={list.isFetchingNextPage} onClick={() => void list.fetchNextPage()}>
          {t`Show more`}
        </Button>
      )}
    </>
  );
}

function ShowCard({ card: { id, dates, lead: show }, to }: { card: Card; to: string }) {
  const currency = useCurrency();
  const prices = dates.filter(({ status }) => status === show.status).flatMap(({ categories }) => categories.filter((each) => hasPlaces(each) && !each.hidden)).map(fullPriceOf);
  const included = Math.max(0, ...prices) > 0 && includedText(show, currency);
  const isSoldOut = show.status === 'on_sale' && show.soldOut;
  return (
    <li className={css.card} data-stock={parseInt(id.slice(8, 16), 16) % paper_stocks}>
      <time dateTime={show.startsAtUtc}>{venueTime(show.startsAt, show.timeZone)}</time>
      {dates.length > 1 && <p className={css.moreDates}>{t`and other dates`}</p>}
      <h2 dir="auto">
        <Link to={to}>{show.title}</Link>
      </h2>
      <p dir="auto">{show.venue}</p>
      <p className={css.stub}>
        <span className={isSoldOut || ['stopped', 'ended', 'cancelled'].includes(show.status) ? css.closed : undefined}>{isSoldOut ? t`Sold out` : showStates()[show.status]}</span>
        {prices.length > 0 && <strong>{Math.max(...prices) === 0 ? t`Free` : t`from ${{ price: money(Math.min(...prices), currency) }}`}</strong>}
      </p>
      {included && <p className={css.included}>{included}</p>}
    </li>
  );
}
