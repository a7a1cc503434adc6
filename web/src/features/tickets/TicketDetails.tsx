// One ticket, large. What can be done with it (buy) comes from another feature, as children.
import { t } from '@lingui/core/macro';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { ButtonLink } from '@/components/Button';
import { Notice } from '@/components/Notice';
import { LoadFailure, TicketSkeletons } from '@/components/Page';
import { TicketPaper } from '@/components/TicketPaper';
import { onThisClock, useRemaining } from '@/lib/clock';
import { durationText, formatSoon } from '@/lib/format';
import type { Ticket } from '@/lib/schema';
import { useConfig } from '@/lib/session';
import { occasionOf } from './occasionOf';
import { ticketQuery } from './oneTicket';
import { type TicketState, useTicketState } from './useTicketState';

interface Props {
  id: string;
  action: (ticket: Ticket, state: TicketState) => ReactNode; // on the stub
  about: (ticket: Ticket, state: TicketState) => ReactNode; // beside the paper trail
}

export function TicketDetails({ id, action, about }: Props) {
  const query = useQuery(ticketQuery(id));
  const state = useTicketState(query.data);
  const ticket = query.data;
  if (!ticket) {
    return query.failureReason ? (
      <LoadFailure error={query.failureReason} retry={() => void query.refetch()} />
    ) : (
      <TicketSkeletons count={1} />
    );
  }
  const paper = state.is === 'taken' ? 'held' : state.is;
  return (
    <>
      <TicketPaper
        hero
        id={ticket.id}
        title={ticket.title}
        occasion={occasionOf(ticket)}
        price={ticket.price}
        state={paper}
        note={ticket.seat && [ticket.section, ticket.row, ticket.seat].join(' ')}
        stamp={stampOf(state)}
      >
        {paper !== 'void' && action(ticket, state)}
      </TicketPaper>
      {about(ticket, state)}
    </>
  );
}

function stampOf(state: TicketState): { text: string; tone: 'bad' | 'quiet' } | null {
  if (state.is === 'held') return { text: t`Reserved`, tone: 'quiet' };
  if (state.is !== 'sold') return null;
  return state.wasKept ? { text: t`Not for sale`, tone: 'quiet' } : { text: t`Sold`, tone: 'bad' };
}

/** When a ticket that somebody else holds may come free. */
export function HeldNotice({ since, isResale }: { since: string; isResale: boolean }) {
  const { orderLifetimeMs } = useConfig();
  const until = new Date(Date.parse(since) + orderLifetimeMs);
  const left_ms = useRemaining(until.toISOString());
  const [time, left] = [formatSoon(onThisClock(until)), durationText(left_ms)];
  return (
    <Notice tone="wait" title={t`Someone is buying this ticket`}>
      {/* It counts: nobody wants to hear that aloud. */}
      <p aria-live="off">
        {left_ms <= 0 ? t`Their time is up. Any moment now it will be sold, or back on sale.`
        : isResale ? t`Their reservation ends by ${time} (in ${left}). If they do not buy it, it is for sale again, unless its holder has withdrawn it.`
        : t`It will be back on sale by ${time} (in ${left}) unless they buy it. This page will show it at once.`}
      </p>
    </Notice>
  );
}

export function SoldNotice({ wasKept }: { wasKept: boolean | undefined }) {
  return (
    <Notice title={wasKept ? t`The resale has ended` : t`This ticket is sold`} actions={<ButtonLink to="/">{t`See what is for sale`}</ButtonLink>}>
      {wasKept ? t`The ticket stays with its holder.` : t`Others are still for sale.`}
    </Notice>
  );
}
