// The home page: the posters of the shows, and below them single tickets. One search covers both.
import { t } from '@lingui/core/macro';
import { keepPreviousData, useInfiniteQuery } from '@tanstack/react-query';
import { useCallback, useMemo } from 'react';
import { Button } from '@/components/Button';
import { LiveDot } from '@/components/LiveDot';
import { Empty, Page, PageHead, Section } from '@/components/Page';
import { showListQuery } from '@/features/shows/cards';
import { Period } from '@/features/shows/Period';
import { MoreOffers } from '@/features/shows/seasons/MoreOffers';
import { isEmpty, Posters } from '@/features/shows/ShowList';
import { ticketListQuery } from '@/features/tickets/api';
import { ListToolbar, SortChoice, sortNames } from '@/features/tickets/ListToolbar';
import { TicketGrid } from '@/features/tickets/TicketGrid';
import css from '@/features/tickets/TicketGrid.module.css';
import { default_search, programme_path, type TicketSearch, type TicketSort } from '@/lib/keys';
import { navigate, useLocation } from '@/lib/router';
import { useConfig } from '@/lib/session';
import { earlyPages } from '../later';

const programme_fresh_ms = 2_000;
const programme_poll_ms = 60_000; // the feed has no events of shows

const queryOf = (values: Record<string, string>): string => new URLSearchParams(Object.entries(values).filter(([, value]) => value)).toString();

export function ListPage() {
  const { path, search: address } = useLocation();
  const [q, from, to, given] = [address.get('q') ?? '', address.get('from') ?? '', address.get('to') ?? '', address.get('sort') ?? ''];
  const sort = Object.hasOwn(sortNames(), given) ? (given as TicketSort) : default_search.sort;
  const search = useMemo<TicketSearch>(() => ({ q, sort }), [q, sort]);
  const change = useCallback(
    (changed: object) => {
      const next = { q, sort, from, to, ...changed };
      const query = queryOf({ ...next, sort: next.sort === default_search.sort ? '' : next.sort });
      navigate(query ? `${path}?${query}` : path, { replace: true });
    },
    [path, q, sort, from, to],
  );
  const clear = () => change({ q: '', from: '', to: '' });

  const hasPeriod = Boolean(from || to); // a single ticket has no date
  const programme = useInfiniteQuery({ ...showListQuery(programme_path), staleTime: programme_fresh_ms });
  const hasShows = hasPeriod || (programme.data !== undefined && !isEmpty(programme));
  const filter = queryOf({ q, from, to });
  const shows = useInfiniteQuery({ ...showListQuery(filter ? `${programme_path}&${filter}` : programme_path), staleTime: programme_fresh_ms, refetchInterval: programme_poll_ms, placeholderData: keepPreviousData, enabled: hasShows });
  const listed = useInfiniteQuery({ ...ticketListQuery(search), placeholderData: keepPreviousData, enabled: hasShows });
  const hasTickets = !hasPeriod && (listed.hasNextPage || listed.failureReason !== null || listed.data?.pages.some(({ rows }) => rows.length > 0));
  const { singleVenue } = useConfig();

  const title = hasShows ? t`What’s on` : t`Tickets for sale`;
  const sorts = <SortChoice search={search} onChange={change} />;
  const tickets = <TicketGrid search={search} onClear={clear} />;
  const nothing = hasPeriod ? <Empty title={t`No shows found`} action={<Button onClick={clear}>{t`Show all tickets`}</Button>} /> : tickets;
  return (
    <Page title={q ? t`“${q}”: tickets for sale` : title}>
      <PageHead title={title} lead={hasShows || singleVenue ? t`Pick a date, choose your seats, and pay once.` : t`Straight from the people who have them.`}>
        {!hasShows && <LiveDot />}
      </PageHead>
      <ListToolbar search={search} onChange={change}>
        {hasShows ? <Period from={from} to={to} onChange={change} /> : sorts}
      </ListToolbar>
      {hasShows && (isEmpty(shows) ? !hasTickets && nothing : <Posters list={shows} />)}
      {hasShows && !filter && <MoreOffers shows={programme.data?.pages[0]?.data ?? []} />}
      {!hasShows && tickets}
      {hasShows && hasTickets && (
        <Section title={t`Single tickets and resales`} beside={<LiveDot />}>
          <div className={css.bar}>{sorts}</div>
          {tickets}
        </Section>
      )}
    </Page>
  );
}

earlyPages.ListPage = ListPage;
