// The general scanner first asks which show its door is for.
import { t } from '@lingui/core/macro';
import { keepPreviousData, useInfiniteQuery, useMutation } from '@tanstack/react-query';
import { type ReactNode, useEffect, useState } from 'react';
import { Button } from '@/components/Button';
import { ByDay } from '@/components/Calendar';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice, Notice } from '@/components/Notice';
import { Section } from '@/components/Page';
import { hasStatus, send } from '@/lib/api';
import type { components } from '@/lib/api-types';
import { day_ms } from '@/lib/format';
import { keys } from '@/lib/keys';
import { readStored, writeStored } from '@/lib/storage';
import { dateAndVenue } from '@/lib/venueTime';
import css from './admission.module.css';
import { doorOwner } from './door';

type Show = components['schemas']['Show'];

interface Choice {
  id: string;
  label: string;
}

interface Props {
  token: string | undefined;
  organisation: string | undefined;
  skipsIfEmpty: boolean;
  onChoose: (show: string) => void; // a show's ID, or "standalone"
}

const check_ms_max = 3_000;

// Current and coming shows by date, then past ones.
function byRelevance(a: Show, b: Show): number {
  const isPast = (show: Show): number => Number(Date.parse(show.endsAtUtc ?? show.startsAtUtc) < Date.now() - day_ms / 2);
  return isPast(a) - isPast(b) || a.startsAtUtc.localeCompare(b.startsAtUtc);
}

export function ShowChoice({ token, organisation, skipsIfEmpty, onChoose }: Props): ReactNode {
  const [text, setText] = useState('');
  const [search, setSearch] = useState('');
  // A staff link cannot list its seller's shows, so staff search the public ones.
  const path = token ? `/api/shows?${new URLSearchParams({ limit: '20', ...(search ? { q: search } : {}) })}` : '/api/shows/mine';
  const list = useInfiniteQuery({
    queryKey: [...keys.shows, 'list', path, organisation],
    queryFn: ({ pageParam, signal }) => send<Show[]>('GET', pageParam, { signal, organisation }),
    initialPageParam: path,
    getNextPageParam: (page) => page.rest,
    placeholderData: keepPreviousData,
    gcTime: 0,
  });
  // A seller's list is in the order of creation, so tonight's show may be on any page.
  const { fetchNextPage } = list;
  const readsOn = !token && list.hasNextPage && !list.isFetching && !list.isError;
  useEffect(() => {
    if (readsOn) void fetchNextPage();
  }, [readsOn, fetchNextPage, list.data]);
  const shows = list.data?.pages.flatMap((page) => page.data).filter(({ status }) => status !== 'draft' && status !== 'cancelled').sort(byRelevance);
  const isEmpty = shows?.length === 0 && !list.hasNextPage;
  const skips = skipsIfEmpty && isEmpty && !search && !list.isPlaceholderData;
  useEffect(() => {
    if (skips) onChoose('standalone');
  }, [skips, onChoose]);

  // Kept so that a scanner without a connection can reach its saved list.
  const storage_name = `usher:door-show:${doorOwner(token, organisation)}`;
  const last = list.failureReason && !shows ? readStored<Choice>('local', storage_name) : null;
  const choose = useMutation({
    mutationFn: async (choice: Choice) => {
      if (token) await requireAccess(choice.id, token);
      if (choice.id !== 'standalone') writeStored('local', storage_name, choice);
    },
  });
  const option = (choice: Choice): ReactNode => (
    <Button key={choice.id} busy={choose.isPending && choose.variables.id === choice.id} onClick={() => choose.mutate(choice, { onSuccess: () => onChoose(choice.id) })}>
      {choice.label}
    </Button>
  );
  return (
    <Section title={t`Which show is this door for?`}>
      {token && (
        <div className={css.inline}>
          <Form label={t`Search shows`} error={null} onSubmit={() => setSearch(text.trim())}>
            <Field type="search" label={t`Search shows`} maxLength={100} value={text} onChange={(event) => setText(event.target.value)} />
            <Button type="submit">{t`Search`}</Button>
          </Form>
        </div>
      )}
      {choose.isError && <Notice tone="bad">{t`This link does not admit to that event, or it is revoked.`}</Notice>}
      <ErrorNotice error={list.failureReason} />
      {shows && shows.length > 0 && (
        <ByDay name="door" dates={shows} isOpen={() => true}>
          {(shown) => <div className={css.choices}>{shown.map((show) => option({ id: show.id, label: `${show.title} · ${dateAndVenue(show)}` }))}</div>}
        </ByDay>
      )}
      <div className={css.choices}>
        {isEmpty && <p className="soft">{t`No shows found.`}</p>}
        {last && option(last)}
        {list.hasNextPage && (
          <Button look="quiet" busy={list.isFetchingNextPage} onClick={() => void list.fetchNextPage()}>
            {t`Show more`}
          </Button>
        )}
        {option({ id: 'standalone', label: t`Tickets without a show` })}
      </div>
    </Section>
  );
}

/** Throws only on a definite refusal, so that the scanner still opens offline. */
async function requireAccess(show: string, token: string): Promise<void> {
  try {
    await send('GET', `/api/door/lists/${show}?limit=1`, { bearer: token, patience_ms: check_ms_max });
  } catch (error) {
    if (hasStatus(error, 401)) throw error;
  }
}
