// A seller's programme within a frame on their own site. It has no session: buyers choose here, and
// go to the shop's own page to order and pay.
import { t } from '@lingui/core/macro';
import { useInfiniteQuery } from '@tanstack/react-query';
import { type MouseEvent, type ReactNode, useEffect, useRef } from 'react';
import { Notice } from '@/components/Notice';
import { Empty, Page } from '@/components/Page';
import type { Show } from '@/features/shows/api';
import { BuyTickets } from '@/features/shows/BuyTickets';
import { showListQuery } from '@/features/shows/cards';
import { DateList } from '@/features/shows/productions/DateList';
import { ProductionFrame } from '@/features/shows/productions/ProductionFrame';
import { ShowFrame } from '@/features/shows/ShowFrame';
import { isEmpty, Posters } from '@/features/shows/ShowList';
import { showStates } from '@/features/shows/states';
import { embed_path, type FrameMessage } from '@/lib/embedded';
import { programme_path } from '@/lib/keys';
import { Link, navigate, useLocation } from '@/lib/router';
import { venueTime } from '@/lib/venueTime';
import css from './EmbeddedShop.module.css';
import { TestMoneyNote } from './TestMoneyNote';

// Only the seller's sites can frame the page, and the messages hold nothing private.
const tell = (message: FrameMessage): void => window.parent.postMessage(message, '*');

/** No other page of the shop may be framed, so links lead to this one or to a new tab. */
function follow(event: MouseEvent, path: string): void {
  const link = event.target instanceof Element && event.target.closest('a');
  if (!link || link.target || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  const own = link.origin === window.location.origin ? link.pathname : '';
  const [, kind, id] = /^\/(show|production)s\/(\w+)$/.exec(own) ?? [];
  if (!kind && own !== '/') return void window.open(link.href, '_blank', 'noopener');
  navigate(kind ? `${path}?${kind}=${id}` : path);
  tell({ usherTurned: true });
}

export function EmbeddedShop(): ReactNode {
  const { path, search } = useLocation();
  const seller = path.slice(embed_path.length);
  const main = useRef<HTMLElement>(null);
  useEffect(() => {
    const report = (): void => tell({ usherHeight: (main.current?.offsetHeight ?? 0) + 1 });
    const observer = new ResizeObserver(report);
    if (main.current) observer.observe(main.current);
    window.addEventListener('message', report);
    return () => {
      observer.disconnect();
      window.removeEventListener('message', report);
    };
  }, []);
  const [show, production] = ['show', 'production'].map(
    (name) => /^[\da-f]{24}$/.exec(search.get(name) ?? '')?.[0],
  );
  const all = <Link to="/">{t`All shows`}</Link>;
  const linksOf = ({ productionId }: Show): ReactNode => (
    <>
      {productionId && <Link to={`/productions/${productionId}`}>{t`Other dates`}</Link>}
      {all}
    </>
  );
  return (
    <main ref={main} className={css.embedded} onClickCapture={(event) => follow(event, path)}>
      {show ? (
        <ShowFrame key={show} id={show} isForBuyer links={linksOf}>
          {(found) => (found.userId === seller ? <Choice show={found} /> : <ToShop show={found} />)}
        </ShowFrame>
      ) : production ? (
        <ProductionFrame id={production} isForBuyer links={() => all}>
          {(found) => <DateList production={found} to={({ id }) => `/shows/${id}`} />}
        </ProductionFrame>
      ) : (
        <Programme seller={seller} />
      )}
      <TestMoneyNote />
    </main>
  );
}

function Programme({ seller }: { seller: string }): ReactNode {
  const list = useInfiniteQuery(showListQuery(`${programme_path}&seller=${seller}`));
  return (
    <Page title={t`What’s on`}>
      <h1 className="visually-hidden">{t`What’s on`}</h1>
      {isEmpty(list) ? <Empty title={t`No shows found`} /> : <Posters list={list} />}
    </Page>
  );
}

function ToShop({ show }: { show: Show }): ReactNode {
  return (
    <p>
      <a
        href={`/shows/${show.id}`}
        target="_top"
      >{t`Promo codes, resales and the waiting list are in the shop`}</a>
    </p>
  );
}

function Choice({ show }: { show: Show }): ReactNode {
  const { status, saleOpensAt, timeZone } = show;
  return (
    <>
      {status === 'on_sale' ? (
        <BuyTickets show={show} resales={[]} isFramed />
      ) : (
        <Notice tone="wait" title={showStates()[status]}>
          {status === 'scheduled' &&
            saleOpensAt &&
            t`The sale opens on ${{ when: venueTime(saleOpensAt, timeZone) }}.`}
        </Notice>
      )}
      {status !== 'cancelled' && <ToShop show={show} />}
    </>
  );
}
