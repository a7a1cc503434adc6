import { useQuery } from '@tanstack/react-query';
import { ButtonLink } from '@/components/Button';
import { Notice } from '@/components/Notice';
import { myOrdersQuery } from '@/features/orders/api';
import { hasPlaces, type Show } from '@/features/shows/api';
import { useAvailability } from '@/features/shows/availability';
import { BuyTickets } from '@/features/shows/BuyTickets';
import { ShowFrame } from '@/features/shows/ShowFrame';
import css from '@/features/shows/shows.module.css';
import { showTexts } from '@/features/shows/texts';
import { WaitingList } from '@/features/waitingList/WaitingList';
import { WaitingRoom } from '@/features/waitingRoom/WaitingRoom';
import { Link } from '@/lib/router';
import { useCurrentUser } from '@/lib/session';
import { venueTime } from '@/lib/venueTime';

const words = showTexts.page;

export function ShowPage({ id }: { id: string }) {
  const user = useCurrentUser();
  const links = (show: Show) => (
    <>
      <a href={`/api/shows/${id}/calendar.ics`} download>
        {words.calendar}
      </a>
      {user?.id === show.userId && <Link to={`/shows/${id}/manage`}>{words.manage}</Link>}
    </>
  );
  return (
    <ShowFrame id={id} links={links}>
      {(show) => <Sale show={show} />}
    </ShowFrame>
  );
}

function Sale({ show }: { show: Show }) {
  const live = useAvailability(show, 'idle');
  const { status } = show;
  const isSelling = status === 'on_sale' || status === 'scheduled';
  const soldOut = show.categories.filter((category, i) => hasPlaces(category) && (live?.categories[i] ?? category.available) === 0);
  const about = [show.description, show.organizer && words.by(show.organizer)].filter(Boolean).join('\n');
  const tickets = (isSelling || status === 'draft') && (
    <>
      <BuyTickets show={show} />
      {status === 'on_sale' && <WaitingList showId={show.id} categories={soldOut.map(({ name }) => name)} />}
    </>
  );
  return (
    <>
      {about && (
        <p className={css.description} dir="auto">
          {about}
        </p>
      )}
      {status !== 'on_sale' && (
        <Notice tone="wait" title={showTexts.status[status]}>
          {status === 'scheduled' && show.saleOpensAt ? words.opens(venueTime(show.saleOpensAt, show.timeZone)) : status === 'cancelled' && (show.takenDown ? words.takenDown : words.cancelled)}
        </Notice>
      )}
      {status === 'on_sale' && soldOut.length > 0 && <OwnHolds showId={show.id} />}
      {isSelling && show.waitingRoom ? <WaitingRoom showId={show.id}>{tickets}</WaitingRoom> : tickets}
    </>
  );
}

/** The buyer's own unpaid orders may be why a category is sold out. The waiting list shows its offers itself. */
function OwnHolds({ showId }: { showId: string }) {
  const user = useCurrentUser();
  const orders = useQuery({ ...myOrdersQuery, enabled: Boolean(user) }).data ?? [];
  return orders
    .filter((order) => order.showId === showId && !order.offer && (order.status === 'created' || order.status === 'awaiting:payment'))
    .map(({ id, tickets }) => (
      <Notice key={id} tone="good" title={words.held(tickets?.length ?? 1)} actions={<ButtonLink to={`/orders/${id}`}>{words.toOrder}</ButtonLink>}>
        {words.heldBody}
      </Notice>
    ));
}
