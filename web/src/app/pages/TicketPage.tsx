import { useQuery } from '@tanstack/react-query';
import { ButtonLink } from '@/components/Button';
import { Notice } from '@/components/Notice';
import { Page } from '@/components/Page';
import { BuyButton, BuyNotice, useBuyTicket, useOwnOrder } from '@/features/orders/BuyTicket';
import { ticketQuery } from '@/features/tickets/oneTicket';
import { PaperTrail } from '@/features/tickets/PaperTrail';
import { HeldNotice, SoldNotice, TicketDetails } from '@/features/tickets/TicketDetails';
import type { TicketState } from '@/features/tickets/useTicketState';
import { useAnnounced } from '@/lib/announce';
import { money } from '@/lib/format';
import { settle } from '@/lib/intent';
import type { Order, Ticket } from '@/lib/schema';
import { useCurrency, useCurrentUser } from '@/lib/session';
import { ticketTexts } from '@/lib/ticketTexts';
import { texts } from '@/lib/texts';
import css from './pages.module.css';

export function TicketPage({ id }: { id: string }) {
  const buy = useBuyTicket();
  const title = useQuery(ticketQuery(id)).data?.title;
  return (
    <Page title={title ?? ticketTexts.ticketPage.title}>
      <TicketDetails
        id={id}
        action={(ticket) => <BuyButton ticket={ticket} buy={buy} />}
        about={(ticket, state) => (
          <div className={css.beside}>
            <div className={css.stack}>
              <Situation ticket={ticket} state={state} buy={buy} />
            </div>
            <PaperTrail id={id} />
          </div>
        )}
      />
    </Page>
  );
}

interface Props {
  ticket: Ticket;
  state: TicketState;
  buy: ReturnType<typeof useBuyTicket>;
}

/** What this visitor should know about the ticket now. */
function Situation({ ticket, state, buy }: Props) {
  const order = useOwnOrder(ticket);
  const price = money(ticket.price, useCurrency());
  const { open, ...spoken } = ticketTexts.ticketPage.spoken;
  const unavailable = ticket.status === 'suspended' ? ticketTexts.ticketPage.suspended : spoken.void;
  const news = { open: open(price), taken: null, ...spoken, void: unavailable }[state.is === 'sold' && state.wasKept ? 'kept' : state.is];
  useAnnounced(order === null && !buy.isPending ? news : null); // what others do under one's eyes
  if (state.is === 'void') return <Notice title={unavailable} />;
  return (
    <>
      <BuyNotice ticket={ticket} buy={buy} order={order} />
      {order !== undefined && !buy.isPending && <Standing ticket={ticket} state={state} order={order} />}
    </>
  );
}

function Standing({ ticket, state, order }: { ticket: Ticket; state: TicketState; order: Order | null }) {
  const user = useCurrentUser();
  if (order && order.status !== 'cancelled' && !order.ticketStatus) {
    const bought = order.status === 'complete';
    return (
      <Notice
        outcome
        tone={bought ? 'good' : 'wait'}
        title={bought ? ticketTexts.ticketPage.soldToYou : ticketTexts.ticketPage.heldByYou}
        actions={
          <ButtonLink look="primary" to={`/orders/${order.id}`}>
            {ticketTexts.ticketPage.toOrder}
          </ButtonLink>
        }
      >
        {bought ? null : ticketTexts.ticketPage.heldByYouBody}
      </Notice>
    );
  }
  if (state.is === 'held') return <HeldNotice since={state.since} isResale={ticket.status === 'on_resale'} />;
  if (state.is === 'sold') return user?.id === ticket.userId ? <Notice tone="good" title={ticketTexts.ticketPage.soldByYou} /> : <SoldNotice wasKept={state.wasKept} />;
  if (ticket.status === 'on_resale') return <Notice>{ticketTexts.ticketPage.resale}</Notice>;
  if (state.is === 'open' && user?.id === ticket.userId) {
    return (
      <Notice
        title={texts.ticket.yours}
        actions={
          <>
            <ButtonLink to={`/tickets/${ticket.id}/edit`}>{ticketTexts.ticketPage.edit}</ButtonLink>
            <ButtonLink to={`/tickets/new?${new URLSearchParams({ title: ticket.title, price: `${ticket.price}` })}`} onClick={() => settle('sell')}>
              {ticketTexts.ticketPage.another}
            </ButtonLink>
          </>
        }
      >
        {ticketTexts.ticketPage.own}
      </Notice>
    );
  }
  return null;
}
