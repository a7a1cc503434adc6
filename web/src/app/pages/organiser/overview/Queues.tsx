// The waiting rooms that have visitors now.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { DataTable } from '@/components/DataTable';
import { NextPage } from '@/components/Loading';
import { Section } from '@/components/Page';
import { formatCount } from '@/lib/format';
import { rowsIn } from '@/lib/office';
import { wallClock } from '@/lib/venueTime';
import { useDates } from './dates';
import { titleLink } from './DatesTable';

export function Queues(): ReactNode {
  const list = useDates({ waitingRoom: 'true' });
  const rooms = rowsIn(list).flatMap((date) =>
    date.queue ? [{ ...date, queue: date.queue }] : [],
  );
  const busy = rooms.filter(({ queue }) => queue.waiting + queue.shopping > 0);
  if (rooms.length === 0) return null;
  return (
    <Section title={t`Waiting rooms`}>
      {busy.length === 0 ? (
        <p className="soft">
          {list.hasNextPage
            ? t`Nobody is in a queue for the next dates.`
            : t`Nobody is in a queue.`}
        </p>
      ) : (
        <DataTable
          label={t`Waiting rooms`}
          rows={busy}
          idOf={({ show }) => show.id}
          columns={[
            { header: t`Show`, cell: titleLink },
            { header: t`Date`, cell: ({ show }) => wallClock(show.startsAt), isUnlabelled: true },
            {
              header: t`In the queue`,
              cell: ({ queue }) => formatCount(queue.waiting),
              isNumber: true,
            },
            {
              header: t`Choosing tickets`,
              cell: ({ queue }) => formatCount(queue.shopping),
              isNumber: true,
            },
          ]}
        />
      )}
      <NextPage list={list} label={t`Look at later dates`} />
    </Section>
  );
}
