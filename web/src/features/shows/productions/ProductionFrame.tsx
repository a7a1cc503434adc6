// What the buyer's and the seller's page of a production have in common.
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { LoadFailure, Page, PageHead, TicketSkeletons } from '@/components/Page';
import { send } from '@/lib/api';
import { type Production, productionKey } from '../api';
import { Presentation } from '../Presentation';
import css from '../shows.module.css';

interface Props {
  id: string;
  isForBuyer?: boolean;
  links: (production: Production) => ReactNode;
  children: (production: Production) => ReactNode;
}

const pending_poll_ms = 2_000;

export function ProductionFrame({ id, isForBuyer = false, links, children }: Props): ReactNode {
  const { data: production, failureReason, refetch } = useQuery({
    queryKey: productionKey(id),
    queryFn: async ({ signal }) => (await send<Production>('GET', `/api/productions/${id}`, { signal })).data,
    staleTime: 0,
    refetchInterval: ({ state }) => (state.data?.dates.some(({ pending, status }) => pending || status === 'unavailable') ? pending_poll_ms : false),
  });
  if (!production) return failureReason ? <LoadFailure error={failureReason} retry={() => void refetch()} /> : <TicketSkeletons count={1} />;
  const { title, venue, address } = production;
  const head = (
    <PageHead title={<bdi>{title}</bdi>} lead={<bdi>{address ? `${venue}, ${address}` : venue}</bdi>}>
      <div className={css.row}>{links(production)}</div>
    </PageHead>
  );
  return (
    <div className={css.frame}>
      <Page title={title}>
        {isForBuyer ? <Presentation of={production}>{head}</Presentation> : head}
        {children(production)}
      </Page>
    </div>
  );
}
