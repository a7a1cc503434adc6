// One ticket, large. What can be done with it (buy) comes from another feature, as children.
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
import { ticketTexts } from '@/lib/ticketTexts';
import { texts } from '@/lib/texts';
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
  if (state.is === 'held') return { text: texts.ticket.held, tone: 'quiet' };
  if (state.is !== 'sold') return null;
  return state.wasKept ? { text: texts.ticket.unavailable, tone: 'quiet' } : { text: texts.ticket.sold, tone: 'bad' };
}

/** When a ticket that somebody else holds may come free. */
export function HeldNotice({ since, isResale }: { since: string; isResale: boolean }) {
  const { orderLifetimeMs } = useConfig();
  const until = new Date(Date.parse(since) + orderLifetimeMs);
  const left_ms = useRemaining(until.toISOString());
  return (
    <Notice tone="wait" title={ticketTexts.ticketPage.heldTitle}>
      {/* It counts: nobody wants to hear that aloud. */}
      <p aria-live="off">
        {left_ms > 0
          ? ticketTexts.ticketPage[isResale ? 'resaleHeldUntil' : 'heldUntil'](formatSoon(onThisClock(until)), durationText(left_ms))
          : ticketTexts.ticketPage.heldOverdue}
      </p>
    </Notice>
  );
}

export function SoldNotice({ wasKept }: { wasKept: boolean | undefined }) {
  const { soldTitle, soldBody, keptTitle, keptBody } = ticketTexts.ticketPage;
  return (
    <Notice title={wasKept ? keptTitle : soldTitle} actions={<ButtonLink to="/">{texts.notFound.action}</ButtonLink>}>
      {wasKept ? keptBody : soldBody}
    </Notice>
  );
}
