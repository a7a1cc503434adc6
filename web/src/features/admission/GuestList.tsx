// A show's guests by name, to print and tick off. It has no codes and no door references.
import { plural, t } from '@lingui/core/macro';
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useEffect } from 'react';
import { Button } from '@/components/Button';
import { DataTable } from '@/components/DataTable';
import { Loading } from '@/components/Loading';
import { PageHead } from '@/components/Page';
import { send } from '@/lib/api';
import { categoryAt } from '@/lib/categories';
import { formatCount, formatDateTime, locale } from '@/lib/format';
import { keys } from '@/lib/keys';
import type { DoorTicket, Schemas } from '@/lib/schema';
import { seatText } from '@/lib/seat';
import { dateAndVenue } from '@/lib/venueTime';
import css from './admission.module.css';
import {
  byOrder,
  type DoorName,
  holderText,
  nameOn,
  notesOn,
  readAll,
  readNames,
} from './doorList';
import { endsAccess, SavedLists } from './savedLists';

const reload_ms = 60_000;

interface Party {
  id: string;
  name: string;
  orderNumber: string;
  tickets: DoorTicket[];
  order: DoorName | undefined;
}

/** One party for each order, and another for its gifts. Those without a name come last. */
function partiesOf(tickets: DoorTicket[], names: DoorName[]): Party[] {
  const orders = byOrder(names);
  const parties = new Map<string, Party>();
  for (const ticket of tickets
    .filter(({ status }) => status !== 'void')
    .sort((a, b) => a.id.localeCompare(b.id))) {
    const order = orders.get(ticket.orderId);
    const id = `${ticket.orderId} ${ticket.transferred}`;
    const party = parties.get(id) ?? {
      id,
      name: holderText(ticket, order),
      orderNumber: order?.orderNumber ?? '',
      tickets: [],
      order,
    };
    party.tickets.push(ticket);
    parties.set(id, party);
  }
  const { compare } = new Intl.Collator(locale());
  return [...parties.values()].sort(
    (a, b) =>
      Number(!a.name) - Number(!b.name) ||
      compare(a.name, b.name) ||
      compare(a.orderNumber, b.orderNumber),
  );
}

interface Props {
  showId: string;
  token: string | undefined;
  organisation: string | undefined;
  back: ReactNode;
}

export function GuestList({ showId, token, organisation, back }: Props): ReactNode {
  const query = useQuery({
    queryKey: [...keys.show(showId), 'guests', token, organisation],
    queryFn: async ({ signal }) => {
      const options = { bearer: token, organisation, signal };
      const tickets = await readAll<DoorTicket>(`/api/door/lists/${showId}`, options);
      const parties = partiesOf(tickets, await readNames(showId, options));
      return {
        parties,
        show: (await send<Schemas['Show']>('GET', `/api/shows/${showId}`, { signal })).data,
      };
    },
    gcTime: 0,
    refetchInterval: reload_ms,
  });
  const isRefused = endsAccess(query.error);
  useEffect(() => {
    if (isRefused) void new SavedLists(token, organisation).refuse();
  }, [isRefused, token, organisation]);
  if (!query.data || isRefused) return <Loading query={query} />;
  const { parties, show } = query.data;
  const count = parties.reduce((sum, { tickets }) => sum + tickets.length, 0);
  const placesOf = ({ tickets }: Party): string =>
    [
      ...new Set(
        tickets.map(
          (ticket) =>
            seatText(ticket) ||
            (categoryAt(show.categories, ticket.categoryIndex)?.name ?? t`General admission`),
        ),
      ),
    ].join(' · ');
  return (
    <>
      <PageHead
        title={t`Guest list`}
        lead={
          <>
            <bdi>{show.title}</bdi> · {dateAndVenue(show)}
          </>
        }
      >
        <div className={css.buttons}>
          {back}
          <Button look="primary" onClick={() => window.print()}>{t`Print`}</Button>
        </div>
      </PageHead>
      <p>{t`${plural(count, { one: '# ticket', other: '# tickets' })}, as of ${{ time: formatDateTime(new Date(query.dataUpdatedAt)) }}`}</p>
      {count > 0 && (
        <DataTable
          label={t`Guest list`}
          rows={parties}
          idOf={({ id }) => id}
          columns={[
            {
              header: t`Name`,
              cell: ({ name, tickets, order }) => {
                const notes = [
                  ...(tickets.some(({ test }) => test) ? [t`Test`] : []),
                  ...tickets.flatMap((ticket) => nameOn(ticket, order) ?? []),
                  ...notesOn(tickets, order),
                ];
                return (
                  <>
                    <bdi>{name || t`No name`}</bdi>
                    {notes.length > 0 && (
                      <small>
                        <bdi>{notes.join(' · ')}</bdi>
                      </small>
                    )}
                  </>
                );
              },
            },
            {
              header: t`Places`,
              cell: (party) => <bdi>{placesOf(party)}</bdi>,
              isUnlabelled: true,
            },
            { header: t`Order`, cell: ({ orderNumber }) => orderNumber, isNumber: true },
            {
              header: t`Tickets`,
              cell: ({ tickets }) => formatCount(tickets.length),
              isNumber: true,
            },
            {
              header: t`Checked in`,
              isNumber: true,
              cell: ({ tickets }) => {
                const admitted = tickets.filter(({ status }) => status === 'admitted').length;
                return admitted > 0 ? formatCount(admitted) : <span className={css.tick} />;
              },
            },
          ]}
        />
      )}
    </>
  );
}
