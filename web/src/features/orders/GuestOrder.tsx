// A guest's order. It joins the reader's account only at the press of a button.
import { t } from '@lingui/core/macro';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { lazy, type ReactNode, Suspense, useEffect, useState } from 'react';
import { Button, ButtonLink } from '@/components/Button';
import { ErrorNotice } from '@/components/Notice';
import { PageHead } from '@/components/Page';
import { hasStatus, isRefusal, send } from '@/lib/api';
import { guestToken, keepGuestToken } from '@/lib/guest';
import { keys } from '@/lib/keys';
import { patiently } from '@/lib/patiently';
import { wayIn } from '@/lib/router';
import type { Order } from '@/lib/schema';
import { useCurrentUser } from '@/lib/session';
import { useShop } from '@/lib/shop';
import { readStored, removeStored, writeStored } from '@/lib/storage';
import { orderQuery } from './api';
import { isBasket } from './summary';
import { useSale } from './useSale';
import css from './OrderView.module.css';

const wish_name = 'usher:claim';
const GuestDetails = lazy(async () => ({ default: (await patiently(() => import('./GuestDetails'))).GuestDetails }));

/** `kept` is the token that the browser had before a link replaced it. */
export function GuestOrder({ id, isLinked, kept, setGuest, children }: { id: string; isLinked: boolean; kept?: string; setGuest: (isGuest: boolean) => void; children: ReactNode }): ReactNode {
  const client = useQueryClient();
  const user = useCurrentUser();
  const { sendsMail } = useShop();
  const { data: order, error } = useQuery(orderQuery(id));
  const [claims, setClaims] = useState(() => readStored<string>('session', wish_name) === id);
  // A press before signing in counts for the next visit only.
  useEffect(() => removeStored('session', wish_name), []);
  const isPaid = order?.status === 'complete' && !isBasket(order);
  if (claims && user === null) setClaims(false);
  const claim = useQuery({
    queryKey: ['claim', id],
    queryFn: () => send('POST', `/api/orders/${id}/claim`, { body: { token: guestToken() } }),
    enabled: claims && Boolean(user) && isPaid,
    gcTime: 0,
  });
  const hasAccount = claim.isSuccess || isRefusal(error, 'order_has_account', 401);
  const isRevoked = !order && hasStatus(error, 401);
  // A revoked link gives way to the token that it has replaced, or to the reader's account.
  useEffect(() => {
    const earlier = isRevoked && !hasAccount && kept !== guestToken() ? kept : undefined;
    if (!earlier && !(user && (hasAccount || (isRevoked && !isLinked)))) return;
    keepGuestToken(id, earlier);
    setGuest(earlier !== undefined);
    void client.resetQueries({ queryKey: keys.orders });
  }, [hasAccount, isRevoked, isLinked, kept, user, id, client, setGuest]);

  if (hasAccount && hasStatus(error, 401)) {
    return (
      <>
        <PageHead title={t`This order is now in an account`} lead={t`Sign in to see it. If you have confirmed your address with a mailed link, the order is in the account of that address.`} />
        {sendsMail && <ButtonLink look="primary" to={wayIn('link')}>{t`Sign in with a link`}</ButtonLink>}
        <ButtonLink to={wayIn()}>{t`Sign in with a password`}</ButtonLink>
      </>
    );
  }
  if (hasStatus(error, 401)) {
    return (
      <>
        <PageHead title={t`This link no longer works`} lead={t`Open the link in your newest mail about this order, or contact the shop.`} />
        {sendsMail && <ButtonLink to="/auth/link">{t`Find my tickets`}</ButtonLink>}
      </>
    );
  }
  return (
    <>
      {order && !isBasket(order) && (
        <Contact order={order}>
          {isPaid && (user ? <Button look="quiet" onClick={() => setClaims(true)}>{t`Add it to my account`}</Button> : <ButtonLink look="quiet" to={wayIn()} onClick={() => writeStored('session', wish_name, id)}>{t`Add it to my account`}</ButtonLink>)}
        </Contact>
      )}
      <ErrorNotice error={claim.error} />
      {children}
    </>
  );
}

function Contact({ order, children }: { order: Order; children: ReactNode }): ReactNode {
  const sale = useSale(order);
  const email = sale?.contact?.email;
  const { sendsMail } = useShop();
  const [isOpen, setOpen] = useState(false);
  if (sale?.lost) return null;
  return (
    <div>
      <p>{!sale ? '\u00a0' : email && sendsMail ? t`Mail about this order goes to ${email}.` : t`You get no mail about this order, so keep its link.`}</p>
      <div className={css.links}>
        <Button look="quiet" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>{t`Your link and your details`}</Button>
        {children}
      </div>
      <Suspense fallback={null}>{isOpen && <GuestDetails id={order.id} />}</Suspense>
    </div>
  );
}
