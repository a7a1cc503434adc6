// What the signed-in user sells and has sold.
import { useQuery } from '@tanstack/react-query';
import { ButtonLink } from '@/components/Button';
import { Empty, LoadFailure, TicketSkeletons } from '@/components/Page';
import { TicketPaper } from '@/components/TicketPaper';
import { formatDateTime } from '@/lib/format';
import { Link } from '@/lib/router';
import type { Ticket } from '@/lib/schema';
import { mineTexts } from '@/lib/mineTexts';
import { sellingTexts } from '@/lib/sellingTexts';
import { texts } from '@/lib/texts';
import { useMore } from '@/components/useMore';
import { occasionOf } from './occasionOf';
import { myTicketsQuery } from './oneTicket';
import { SellerActions } from './SellerActions';
import { useTicketState } from './useTicketState';
import css from './listing.module.css';

export function MyTickets() {
  const query = useQuery(myTicketsQuery);
  const { shown, more } = useMore(query.data ?? []);
  if (!query.data) {
    return query.failureReason ? (
      <LoadFailure error={query.failureReason} retry={() => void query.refetch()} />
    ) : (
      <TicketSkeletons count={2} />
    );
  }
  if (query.data.length === 0) {
    return (
      <Empty
        title={mineTexts.mine.empty}
        action={
          <>
            <ButtonLink look="primary" to="/wallet">
              {sellingTexts.listing.resell}
            </ButtonLink>
            <ButtonLink to="/tickets/new">{sellingTexts.listing.sellTitle}</ButtonLink>
          </>
        }
      >
        {mineTexts.mine.emptyBody}
      </Empty>
    );
  }
  return (
    <>
      <ul className={css.mine}>
        {shown.map((ticket) => (
          <li key={ticket.id} className={css.row}>
            <Row ticket={ticket} />
          </li>
        ))}
      </ul>
      {more}
    </>
  );
}

function Row({ ticket }: { ticket: Ticket }) {
  const state = useTicketState(ticket);
  const isResale = ticket.status === 'on_resale' && state.is !== 'sold';
  const is = isResale ? 'sold' : state.is === 'taken' ? 'held' : state.is;
  const status = isResale || is === 'void' ? ticket.status : undefined;
  const isGone = is === 'void' && !ticket.orderId;
  const words = { open: mineTexts.mine.forSale, held: mineTexts.mine.held, sold: mineTexts.mine.sold, void: '' };
  return (
    <>
      <TicketPaper
        id={ticket.id}
        title={ticket.title}
        occasion={occasionOf(ticket)}
        price={ticket.price}
        to={isGone ? undefined : `/tickets/${ticket.id}`}
        state={is}
        stamp={is === 'sold' ? { text: texts.ticket.sold } : null}
      />
      <div className={css.facts}>
        <p className={css.status} data-state={is}>
          <span>{status ? mineTexts.status[status] : words[is]}</span>
          {!status && 'since' in state && state.since && <span className="soft"> {mineTexts.mine.since[state.is](formatDateTime(new Date(state.since)))}</span>}
        </p>
        <p className={css.links}>
          {is === 'open' && (
            <Link to={`/tickets/${ticket.id}/edit`} aria-label={`${mineTexts.mine.edit}: ${ticket.title}`}>
              {mineTexts.mine.edit}
            </Link>
          )}
          {!isGone && (
            <Link to={`/tickets/${ticket.id}`} aria-label={`${mineTexts.mine.trail}: ${ticket.title}`}>
              {mineTexts.mine.trail}
            </Link>
          )}
        </p>
        <SellerActions ticket={ticket} isHeld={is === 'held' && state.is === 'held'} />
      </div>
    </>
  );
}
