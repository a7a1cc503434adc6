// What the buyer's and the seller's page of a show have in common.
import { t } from '@lingui/core/macro';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { LoadFailure, Page, PageHead, TicketSkeletons } from '@/components/Page';
import { hasStatus } from '@/lib/api';
import { timeBeside, venueTime } from '@/lib/venueTime';
import { type Show, showQuery } from './api';
import { Presentation } from './Presentation';
import css from './shows.module.css';

interface Props {
  id: string;
  isForBuyer?: boolean;
  links: (show: Show) => ReactNode;
  children: (show: Show) => ReactNode;
}

const cancelling_poll_ms = 3_000;

export function ShowFrame({ id, isForBuyer = false, links, children }: Props) {
  const query = useQuery({ ...showQuery(id), refetchInterval: ({ state }) => state.data?.cancellationFinished === false && cancelling_poll_ms });
  const show = hasStatus(query.error, 404) ? undefined : query.data; // it may have been taken down
  if (!show) return query.failureReason ? <LoadFailure error={query.failureReason} retry={() => void query.refetch()} /> : <TicketSkeletons count={1} />;
  // A default end is an assumption, so buyers are not told it.
  const times = [show.doorsAt && t`Doors: ${{ time: timeBeside(show.doorsAt, show.startsAt) }}`, !show.hasDefaultEnd && show.endsAt && t`End: ${{ time: timeBeside(show.endsAt, show.startsAt) }}`].filter(Boolean).join(' · ');
  const lead = (
    <>
      <bdi>{show.address ? `${show.venue}, ${show.address}` : show.venue}</bdi>
      <br />
      <time dateTime={show.startsAtUtc}>{venueTime(show.startsAt, show.timeZone)}</time>
      {times && <br />}
      {times && <span>{times}</span>}
    </>
  );
  const head = (
    <PageHead title={<bdi>{show.title}</bdi>} lead={lead}>
      <div className={css.row}>{links(show)}</div>
    </PageHead>
  );
  return (
    <div className={css.frame}>
      <Page title={show.title}>
        {isForBuyer ? <Presentation of={show}>{head}</Presentation> : head}
        {children(show)}
      </Page>
    </div>
  );
}
