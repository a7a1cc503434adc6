// The tickets for sale: searched, sorted, endless, and alive. A row that is taken stays where it is,
// so that nothing jumps under the pointer; it is gone with the next load.
import { plural, t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import { useLingui } from '@lingui/react';
import { useInfiniteQuery } from '@tanstack/react-query';
import { memo, useCallback, useDeferredValue, useEffect, useMemo, useState } from 'react';
import { Button, ButtonLink } from '@/components/Button';
import { Empty, LoadFailure, TicketSkeletons } from '@/components/Page';
import { outcomeProps } from '@/components/Notice';
import { TicketPaper } from '@/components/TicketPaper';
import { announce } from '@/lib/announce';
import { hasStatus, isTransient } from '@/lib/api';
import type { TicketSearch } from '@/lib/keys';
import { useConfig, useCurrentUser } from '@/lib/session';
import { ticketListQuery } from './api';
import type { ListedTicket } from './cache';
import { occasionOf } from './occasionOf';
import css from './TicketGrid.module.css';

export function TicketGrid({ search, onClear }: { search: TicketSearch; onClear: () => void }) {
  const wanted = useDeferredValue(search);
  const list = useInfiniteQuery(ticketListQuery(wanted));
  const rows = useMemo(() => withoutRepeats(list.data?.pages.flatMap((page) => page.rows) ?? []), [list.data]);
  const [end, isNear] = useNear();
  const { hasNextPage, isFetching, isFetchNextPageError, fetchNextPage, refetch } = list;
  const [first] = useState(search); // what is there from the beginning is read with the page
  const isFound = list.data !== undefined;
  useEffect(() => {
    if (!isFound || wanted === first) return;
    const count = rows.filter((row) => row.orderId === undefined).length;
    announce(hasNextPage ? plural(count, { one: 'More than # for sale', other: 'More than # for sale' }) : plural(count, { one: '# for sale', other: '# for sale' }));
    // eslint-disable-next-line react-hooks/exhaustive-deps -- once for each search: in a busy shop the number changes every second
  }, [isFound, wanted]);
  useEffect(() => {
    if (isNear && hasNextPage && !isFetching && !isFetchNextPageError) void fetchNextPage();
  }, [isNear, hasNextPage, isFetching, isFetchNextPageError, fetchNextPage]);
  // A backup was restored: the cursor leads nowhere, however often it is tried.
  const isCursorGone = isFetchNextPageError && hasStatus(list.error, 410);
  useEffect(() => {
    if (isCursorGone) void refetch();
  }, [isCursorGone, refetch]);

  if (!list.data) {
    const failure = list.failureReason;
    return (
      <>
        {failure && <LoadFailure error={failure} retry={() => void list.refetch()} />}
        {(!failure || isTransient(failure)) && (
          <div className={css.grid}>
            <TicketSkeletons count={9} />
          </div>
        )}
      </>
    );
  }
  // A search looks at so many tickets at once: where there are more, it may have found none yet.
  if (rows.length === 0 && !hasNextPage) return <NothingFor search={wanted} onClear={onClear} />;
  return (
    <>
      <ul className={css.grid}>
        {rows.map((ticket) => (
          <li key={ticket.id}>
            <TicketCard ticket={ticket} />
          </li>
        ))}
        {list.isFetchingNextPage && <TicketSkeletons count={3} />}
      </ul>
      <div className={css.more} ref={end}>
        {list.isFetchNextPageError && <LoadFailure error={list.error} retry={() => void list.fetchNextPage()} />}
        {list.hasNextPage ? (
          <Button busy={list.isFetchingNextPage} onClick={() => void list.fetchNextPage()}>
            {list.isFetchingNextPage ? t`Loading more…` : t`Show more`}
          </Button>
        ) : (
          <p {...outcomeProps}>{t`That is all there is.`}</p>
        )}
      </div>
    </>
  );
}

const TicketCard = memo(function TicketCard({ ticket }: { ticket: ListedTicket }) {
  useLingui(); // memo would keep the words of the language before
  const user = useCurrentUser();
  // The feed does not tell a sold resale from one that its holder has withdrawn.
  const isResale = ticket.status === 'on_resale';
  const state = ticket.orderId === undefined ? 'open' : ticket.sold && !isResale ? 'sold' : 'held';
  return (
    <TicketPaper
      id={ticket.id}
      title={ticket.title}
      occasion={occasionOf(ticket)}
      price={ticket.price}
      to={`/tickets/${ticket.id}`}
      state={state}
      stamp={state === 'open' ? null : { text: isResale ? t`Not for sale` : state === 'sold' ? t`Sold` : t`Reserved`, tone: state === 'sold' ? 'bad' : 'quiet' }}
      fresh={ticket.fresh ?? false}
      note={user && user.id === ticket.userId ? t`Your ticket` : ticket.showId ? t`Verified resale` : t`Admit one`}
    />
  );
});

function NothingFor({ search: { q }, onClear }: { search: TicketSearch; onClear: () => void }) {
  const { singleVenue } = useConfig();
  return q ? (
    <Empty title={<Trans>Nothing matches “<bdi>{q}</bdi>”</Trans>} action={<Button onClick={onClear}>{t`Show all tickets`}</Button>}>
      {t`Try a shorter search. New tickets that match will show up by themselves.`}
    </Empty>
  ) : (
    <Empty title={t`Nothing is for sale yet`} action={!singleVenue && <ButtonLink to="/tickets/new">{t`Sell a ticket`}</ButtonLink>} />
  );
}

// A page that was fetched after a row moved may bring it again.
function withoutRepeats(rows: ListedTicket[]): ListedTicket[] {
  return [...new Map(rows.map((row) => [row.id, row])).values()];
}

/** Whether the element that the ref is given to is near the visible part of the page. */
function useNear() {
  const [isNear, setNear] = useState(false);
  const ref = useCallback((element: HTMLElement | null) => {
    if (!element || typeof IntersectionObserver === 'undefined') return;
    const observer = new IntersectionObserver((entries) => setNear(entries.at(-1)?.isIntersecting ?? false), {
      rootMargin: '600px',
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [ref, isNear] as const;
}
