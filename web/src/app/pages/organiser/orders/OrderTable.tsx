// The table of orders, with its search and filters.
import { plural, t } from '@lingui/core/macro';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { Loading, NextPage } from '@/components/Loading';
import { ErrorNotice, fieldErrors } from '@/components/Notice';
import { TicketSkeletons } from '@/components/Page';
import { isTransient, send } from '@/lib/api';
import { keys } from '@/lib/keys';
import { rowsIn } from '@/lib/office';
import { navigate, useLocation } from '@/lib/router';
import { useConfig } from '@/lib/session';
import { type Desk, type Found, found_max, type Search, searchQuery } from './desk';
import { accepts, changed, type Filter, filterIn, parametersOf, useFilterZone } from './filter';
import { Filters } from './Filters';
import { OrderRows } from './OrderRows';
import css from './orders.module.css';

const orders_per_page = 25;
const poll_ms = 30_000;

// The text may be a person's name, so it is kept with the browser's history and not in the address.
const savedSearch = (): Search | undefined =>
  (window.history.state as { search?: Search } | null)?.search;

function summaryOf(found: Found[], shown: Found[]): string {
  if (found.length >= found_max)
    return t`Only the newest ${{ count: found_max }} matches were searched. Type more, or choose a show.`;
  return shown.length === 0
    ? t`No order was found.`
    : plural({ count: shown.length }, { one: '# order was found.', other: '# orders were found.' });
}

/** `firstFilter` adds a control to the filters. */
export function OrderTable({
  desk,
  firstFilter,
}: {
  desk: Desk;
  firstFilter?: (filter: Filter, onChange: (change: Filter) => void) => ReactNode;
}): ReactNode {
  const filter = filterIn(useLocation().search);
  const [asked, setAsked] = useState(savedSearch);
  const [text, setText] = useState(asked?.text ?? '');
  const show = (change: Filter, search: Search | undefined): void => {
    setAsked(search);
    navigate(desk.table(changed(filter, change)), { replace: true, state: { search } });
  };
  const onFilter = (change: Filter): void => show(change, asked);

  const path = `${desk.api}?${parametersOf(filter, Math.min(orders_per_page, useConfig().pageLimitMax))}`;
  const list = useInfiniteQuery({
    queryKey: [...keys.orders, 'table', path, desk.options.organisation],
    queryFn: ({ pageParam, signal }) =>
      send<Found[]>('GET', pageParam, { ...desk.options, signal }),
    initialPageParam: path,
    getNextPageParam: (page) => page.rest,
    enabled: !asked,
    staleTime: 0,
    refetchInterval: ({ state }) => state.data?.pages.length === 1 && poll_ms,
  });
  const search = useQuery({
    ...searchQuery(desk, { text: '', ...asked, showId: filter.show }),
    enabled: asked !== undefined,
  });
  const submit = (): void => {
    const wanted = { text: text.trim(), reason: desk.operator?.reason };
    if (wanted.text === asked?.text && wanted.reason === asked.reason) void search.refetch();
    else show({}, wanted.text ? wanted : undefined);
  };
  const type = (typed: string): void => {
    setText(typed);
    if (typed === '' && asked) show({}, undefined);
  };

  const zone = useFilterZone(desk, filter, asked !== undefined);
  const error = asked ? search.error : list.failureReason;
  const orders = asked
    ? search.data?.filter((order) => accepts(filter, order, zone))
    : list.data && rowsIn(list);
  const nothing = list.hasNextPage
    ? t`None of the orders so far matches.`
    : Object.keys(filter).length > 0
      ? t`No order matches these filters.`
      : t`An order appears here when its buyer has paid.`;
  return (
    <div className={css.table}>
      <Form label={t`Search orders`} error={search.error} onSubmit={submit}>
        <div className={css.search}>
          <Field
            type="search"
            label={t`Name, e-mail address or number`}
            hint={t`It also finds an invoice number and what is printed on a ticket. Type the e-mail address of an account in full.`}
            dir="auto"
            autoComplete="off"
            value={text}
            errors={fieldErrors(error, 'text')}
            onChange={({ target }) => type(target.value)}
          />
          <ReasonField desk={desk} error={error} />
          <Button type="submit" look="primary" busy={search.isFetching}>{t`Search`}</Button>
        </div>
      </Form>
      <Filters desk={desk} filter={filter} error={error} onChange={onFilter}>
        {!asked && firstFilter?.(filter, onFilter)}
      </Filters>
      {!asked && isTransient(error) ? (
        <Loading query={list} />
      ) : (
        <ErrorNotice error={error} fields={['text', 'reason', 'from', 'to']} />
      )}
      <p role="status">
        {orders && (asked ? summaryOf(search.data ?? [], orders) : orders.length === 0 && nothing)}
      </p>
      {!orders && !error && <TicketSkeletons count={1} />}
      {orders && orders.length > 0 && (
        <OrderRows desk={desk} orders={orders} hasBuyers={asked !== undefined || !desk.operator} />
      )}
      {!asked && <NextPage list={list} label={t`Show older orders`} />}
    </div>
  );
}

export function ReasonField({
  desk: { operator },
  error,
}: {
  desk: Desk;
  error?: unknown;
}): ReactNode {
  return (
    operator && (
      <Field
        label={t`Reason`}
        hint={t`Kept in the audit log.`}
        autoComplete="off"
        value={operator.reason}
        errors={fieldErrors(error, 'reason')}
        onChange={({ target }) => operator.setReason(target.value)}
      />
    )
  );
}
