// Asks a buyer which tickets to exchange, and for which show.
import { t } from '@lingui/core/macro';
import { useInfiniteQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Check } from '@/components/Check';
import { Form } from '@/components/Form';
import { ErrorNotice } from '@/components/Notice';
import office from '@/components/office.module.css';
import { Select } from '@/components/Select';
import { send } from '@/lib/api';
import { exchangePath } from '@/lib/exchange';
import { money } from '@/lib/format';
import { keys } from '@/lib/keys';
import { navigate } from '@/lib/router';
import type { Order, Schemas } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import { venueTime } from '@/lib/venueTime';
import { placeNames } from './summary';

type Show = Schemas['Show'];

const shows_per_page = 50;

export function ExchangeForm({
  order,
  show,
  ticketIds,
}: {
  order: Order;
  show: Show;
  ticketIds: string[];
}): ReactNode {
  const currency = useCurrency();
  const [kept, setKept] = useState<string[]>([]);
  const [target, setTarget] = useState(show.id);
  const path = `/api/shows?seller=${show.userId}&limit=${shows_per_page}`;
  const list = useInfiniteQuery({
    queryKey: keys.showList(path),
    queryFn: ({ pageParam, signal }) => send<Show[]>('GET', pageParam, { signal }),
    initialPageParam: path,
    getNextPageParam: (page) => page.rest,
  });
  const others =
    list.data?.pages
      .flatMap(({ data }) => data)
      .filter(({ id, status }) => id !== show.id && status === 'on_sale') ?? [];
  const options = others.map(({ id, title, startsAt, timeZone, soldOut }): [string, string] => [
    id,
    [title, venueTime(startsAt, timeZone), soldOut && t`Sold out`].filter(Boolean).join(' · '),
  ]);
  const given = ticketIds.filter((id) => !kept.includes(id));
  const names = placeNames(order, ticketIds);
  const fee = show.exchangeFee ?? 0;
  return (
    <Form
      label={t`Exchange tickets`}
      error={null}
      onSubmit={() => navigate(exchangePath(target, { orderId: order.id, ticketIds: given }))}
    >
      <fieldset className={office.group}>
        <legend>{t`Tickets to exchange`}</legend>
        {ticketIds.map((id, at) => (
          <Check
            key={id}
            checked={!kept.includes(id)}
            onChange={(event) =>
              setKept(event.target.checked ? kept.filter((each) => each !== id) : [...kept, id])
            }
          >
            <bdi>{names[at]}</bdi>
          </Check>
        ))}
      </fieldset>
      <div className={office.stack}>
        <Select
          label={t`Exchange for`}
          value={target}
          options={[[show.id, t`Other seats or prices on this date`], ...options]}
          onChange={setTarget}
        />
        <ErrorNotice error={list.failureReason} />
        {list.hasNextPage && (
          <Button
            look="quiet"
            busy={list.isFetchingNextPage}
            onClick={() => void list.fetchNextPage()}
          >{t`More shows`}</Button>
        )}
      </div>
      <p className="soft">
        {t`You pay the difference or get it back, and you see it before you confirm.`}{' '}
        {fee > 0 && t`A fee of ${{ fee: money(fee, currency) }} is kept for each.`}
      </p>
      <Button
        type="submit"
        look="primary"
        disabled={given.length === 0}
      >{t`Choose the new tickets`}</Button>
    </Form>
  );
}
