// What the signed-in user sells and has sold.
import { t } from '@lingui/core/macro';
import { useQuery } from '@tanstack/react-query';
import { ButtonLink } from '@/components/Button';
import { Empty, LoadFailure, TicketSkeletons } from '@/components/Page';
import { TicketPaper } from '@/components/TicketPaper';
import { formatDateTime } from '@/lib/format';
import { Link } from '@/lib/router';
import type { Ticket } from '@/lib/schema';
import { useMore } from '@/components/useMore';
import { useSeller } from '@/lib/seller';
import { occasionOf } from './occasionOf';
import { myTicketsQuery } from './oneTicket';
import { SellerActions } from './SellerActions';
import { useTicketState } from './useTicketState';
import css from './listing.module.css';

const listingStates = () => ({
  on_resale: t`Sold, and offered again by its holder`,
  void: t`Refunded and void`,
  withdrawn: t`Withdrawn`,
  suspended: t`Suspended: not for sale at the moment`,
  taken_down: t`Taken down`,
});

export function MyTickets() {
  const seller = useSeller();
  const query = useQuery(myTicketsQuery(seller));
  const { shown, more } = useMore(query.data ?? []);
  if (!query.data) {
    return query.failureReason ? (
      <LoadFailure error={query.failureReason} retry={() => void query.refetch()} />
    ) : (
      <TicketSkeletons count={2} />
    );
  }
  // A member's own tickets are not the organisation's to resell.
  if (query.data.length === 0 && seller.organisation) return <Empty title={t`You are not selling anything yet`} />;
  if (query.data.length === 0) {
    return (
      <Empty
        title={t`You are not selling anything yet`}
        action={
          <>
            <ButtonLink look="primary" to="/wallet">
              {t`Resell one of my tickets`}
            </ButtonLink>
            <ButtonLink to="/tickets/new">{t`Sell a ticket`}</ButtonLink>
          </>
        }
      >
        {t`Have a ticket from this shop that you cannot use? Offer it for resale, and its buyer gets a code that works.`}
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
  const { may } = useSeller();
  const state = useTicketState(ticket);
  const isResale = ticket.status === 'on_resale' && state.is !== 'sold';
  const is = isResale ? 'sold' : state.is === 'taken' ? 'held' : state.is;
  const status = isResale || is === 'void' ? ticket.status : undefined;
  const isGone = is === 'void' && !ticket.orderId;
  const time = 'since' in state && state.since && formatDateTime(new Date(state.since));
  const words = { open: t`For sale`, held: time ? t`Reserved since ${time}` : t`Reserved`, sold: time ? t`Sold on ${time}` : t`Sold`, void: '' };
  return (
    <>
      <TicketPaper
        id={ticket.id}
        title={ticket.title}
        occasion={occasionOf(ticket)}
        price={ticket.price}
        to={isGone ? undefined : `/tickets/${ticket.id}`}
        state={is}
        stamp={is === 'sold' ? { text: t`Sold` } : null}
      />
      <div className={css.facts}>
        <p className={css.status} data-state={is}>
          {status ? listingStates()[status] : words[is]}
        </p>
        <p className={css.links}>
          {is === 'open' && may('edit') && (
            <Link to={`/tickets/${ticket.id}/edit`} aria-label={t`Change: ${{ title: ticket.title }}`}>
              {t`Change`}
            </Link>
          )}
          {!isGone && (
            <Link to={`/tickets/${ticket.id}`} aria-label={t`Paper trail: ${{ title: ticket.title }}`}>
              {t`Paper trail`}
            </Link>
          )}
        </p>
        <SellerActions ticket={ticket} isHeld={is === 'held' && state.is === 'held'} />
      </div>
    </>
  );
}
