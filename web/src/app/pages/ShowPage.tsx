import { plural, t } from '@lingui/core/macro';
import { useQuery } from '@tanstack/react-query';
import { ButtonLink } from '@/components/Button';
import { Notice } from '@/components/Notice';
import { myOrdersQuery } from '@/features/orders/api';
import { ExchangeNotice } from '@/features/orders/ExchangeNotice';
import { hasPlaces, type Show } from '@/features/shows/api';
import { useAvailability } from '@/features/shows/availability';
import { BuyTickets } from '@/features/shows/BuyTickets';
import { CodeEntry } from '@/features/shows/code/CodeEntry';
import { useCode } from '@/features/shows/code/useCode';
import { isPresale, offersOf } from '@/features/shows/offers';
import { Resales, useResales } from '@/features/shows/Resales';
import { MoreOffers } from '@/features/shows/seasons/MoreOffers';
import { ShowFrame } from '@/features/shows/ShowFrame';
import { shareCart } from '@/features/shows/useCart';
import { WaitingList } from '@/features/waitingList/WaitingList';
import { WaitingRoom } from '@/features/waitingRoom/WaitingRoom';
import { type Exchange, useExchange } from '@/lib/exchange';
import { Link } from '@/lib/router';
import { useIsOurs } from '@/lib/seller';
import { useCurrentUser } from '@/lib/session';
import { venueTime } from '@/lib/venueTime';
import { showStates } from '@/features/shows/states';
import { earlyPages } from '../later';

export function ShowPage({ id }: { id: string }) {
  const isOurs = useIsOurs();
  const exchange = useExchange();
  const links = (show: Show) => (
    <>
      {show.productionId && !exchange && <Link to={`/productions/${show.productionId}`}>{t`Other dates`}</Link>}
      <a href={`/api/shows/${id}/calendar.ics`} download>
        {t`Add to calendar`}
      </a>
      {isOurs(show.userId) && <Link to={`/shows/${id}/manage`}>{t`Manage this show`}</Link>}
    </>
  );
  return (
    <ShowFrame id={id} isForBuyer links={links}>
      {(show) => <Sale show={show} exchange={exchange} />}
    </ShowFrame>
  );
}

function Sale({ show: withoutCode, exchange }: { show: Show; exchange: Exchange | undefined }) {
  const code = useCode(withoutCode);
  const { show } = code;
  const live = useAvailability(show, 'idle');
  const { status } = show;
  const isSelling = status === 'on_sale' || status === 'scheduled';
  // The waiting list takes no code, so it has no hidden categories.
  const soldOut = offersOf(show, live).filter((offer) => hasPlaces(offer) && !offer.hidden && offer.left === 0);
  const offered = useResales(show);
  const resales = exchange ? [] : offered; // a resale cannot be had in exchange
  const tickets = (isSelling || status === 'draft') && (
    <>
      <BuyTickets show={show} resales={resales} exchange={exchange} />
      {status === 'on_sale' && !exchange && <WaitingList showId={show.id} categories={soldOut.map(({ name }) => name)} />}
    </>
  );
  return (
    <>
      {exchange && <ExchangeNotice {...exchange} />}
      {status !== 'on_sale' && (
        <Notice tone="wait" title={showStates()[status]}>
          {status === 'scheduled' && show.saleOpensAt
            ? t`The sale opens on ${{ when: venueTime(show.saleOpensAt, show.timeZone) }}.`
            : status === 'cancelled' && (show.takenDown ? t`The operator has taken this show down. Only you can still open this page, and all buyers are refunded.` : t`All buyers are refunded.`)}
        </Notice>
      )}
      {status === 'on_sale' && soldOut.length > 0 && <OwnHolds showId={show.id} />}
      {show.soldOut && <Resales offers={resales} />}
      {isSelling && <CodeEntry code={code} />}
      {isSelling && show.waitingRoom && !isPresale(show) ? <WaitingRoom showId={show.id} isOnSale={status === 'on_sale'} needsAccount={show.needsAccount} onLinkSent={() => shareCart(show.id)} meanwhile={<BuyTickets show={show} resales={resales} isWaiting />}>{tickets}</WaitingRoom> : tickets}
      {!show.soldOut && <Resales offers={resales} />}
      {/* A waiting room means a rush, and no season with such a night is sold online. */}
      {!exchange && !show.waitingRoom && <MoreOffers shows={[show]} night={show.id} />}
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
      <Notice key={id} tone="good" title={t`You have reserved ${plural({ count: tickets?.length ?? 1 }, { one: '# ticket', other: '# tickets' })}`} actions={<ButtonLink to={`/orders/${id}`}>{t`Go to the order`}</ButtonLink>}>
        {t`They are yours once you complete the order. Nobody else can buy them meanwhile, so they do not count as available below.`}
      </Notice>
    ));
}

earlyPages.ShowPage = ShowPage;
