import { t } from '@lingui/core/macro';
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
import { intentFor, settle } from '@/lib/intent';
import { Redirect } from '@/lib/router';
import type { Order, Ticket } from '@/lib/schema';
import { useIsOurs, useSeller } from '@/lib/seller';
import { useCurrency, useCurrentUser } from '@/lib/session';
import css from './pages.module.css';

export function TicketPage({ id }: { id: string }) {
  const buy = useBuyTicket();
  const shown = useQuery(ticketQuery(id)).data;
  // A show's free seat still has its last order's price. Only the show knows what it costs now.
  if (shown?.showId && !shown.orderId && !shown.status) return <Redirect to={`/shows/${shown.showId}`} />;
  return (
    <Page title={shown?.title ?? t`Ticket`}>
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
  const isOurs = useIsOurs();
  const isStrangersListing = state.is === 'open' && !ticket.showId && !isOurs(ticket.userId);
  const price = money(ticket.price, useCurrency());
  const unavailable = ticket.status === 'suspended' ? t`It is not for sale at the moment.` : t`It is no longer available.`;
  const news = {
    open: t`For sale for ${price}.`,
    taken: null,
    held: t`A buyer has reserved it.`,
    sold: state.is === 'sold' && state.wasKept ? t`It is no longer for sale.` : t`It has been sold.`,
    void: unavailable,
  }[state.is];
  useAnnounced(order === null && !buy.isPending ? news : null); // what others do under one's eyes
  if (state.is === 'void') return <Notice title={unavailable} />;
  return (
    <>
      {isStrangersListing && (
        <Notice title={t`Only its seller honours this ticket`}>
          {t`It belongs to no show of this shop, and no other organiser has confirmed it. Buy it only if you trust the seller.`}
        </Notice>
      )}
      <BuyNotice ticket={ticket} buy={buy} order={order} />
      {order !== undefined && !buy.isPending && <Standing ticket={ticket} state={state} order={order} />}
    </>
  );
}

function Standing({ ticket, state, order }: { ticket: Ticket; state: TicketState; order: Order | null }) {
  const user = useCurrentUser();
  const { id: sellerId, may } = useSeller();
  const organisation = user?.id === ticket.userId ? undefined : ticket.userId;
  const isOurs = !organisation || organisation === sellerId;
  if (order && order.status !== 'cancelled' && !order.ticketStatus) {
    const bought = order.status === 'complete';
    return (
      <Notice
        outcome
        tone={bought ? 'good' : 'wait'}
        title={bought ? t`You bought this ticket` : t`Reserved for you`}
        actions={
          <ButtonLink look="primary" to={`/orders/${order.id}`}>
            {t`Go to my order`}
          </ButtonLink>
        }
      >
        {bought ? null : t`You have an open order for this ticket.`}
      </Notice>
    );
  }
  if (state.is === 'held') return <HeldNotice since={state.since} isResale={ticket.status === 'on_resale'} />;
  if (state.is === 'sold') return isOurs ? <Notice tone="good" title={t`You sold this ticket`} /> : <SoldNotice wasKept={state.wasKept} />;
  if (ticket.status === 'on_resale') return <Notice actions={ticket.showId && <ButtonLink to={`/shows/${ticket.showId}`}>{t`Go to the show`}</ButtonLink>}>{t`Resale: the buyer gets a new code, and the old one stops working.`}</Notice>;
  if (state.is === 'open' && isOurs && (!organisation || may('edit'))) {
    const like = new URLSearchParams({ title: ticket.title, price: `${ticket.price}`, ...(ticket.userId === sellerId ? {} : { organisation: ticket.userId }) });
    return (
      <Notice
        title={t`Your ticket`}
        actions={
          <>
            <ButtonLink to={`/tickets/${ticket.id}/edit`}>{t`Change title or price`}</ButtonLink>
            <ButtonLink to={`/tickets/new?${like}`} onClick={() => settle(intentFor('sell', organisation))}>
              {t`Sell another like it`}
            </ButtonLink>
          </>
        }
      >
        {t`It is for sale. You can change it until somebody has reserved it.`}
      </Notice>
    );
  }
  return null;
}
