// An order that was opened by its private link. It joins the account of a reader who is signed in.
import { t } from '@lingui/core/macro';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { lazy, type ReactNode, Suspense, useEffect, useState } from 'react';
import { Button } from '@/components/Button';
import { PageHead, Panel } from '@/components/Page';
import { hasStatus, isRefusal, send } from '@/lib/api';
import { guestToken, keepGuestToken } from '@/lib/guest';
import { keys } from '@/lib/keys';
import { patiently } from '@/lib/patiently';
import { Link, wayIn } from '@/lib/router';
import type { Order } from '@/lib/schema';
import { useCurrentUser } from '@/lib/session';
import { useShop } from '@/lib/shop';
import { orderQuery } from './api';
import { useSale } from './useSale';

const GuestDetails = lazy(async () => ({ default: (await patiently(() => import('./GuestDetails'))).GuestDetails }));

export function GuestOrder({ id, setGuest, children }: { id: string; setGuest: (isGuest: boolean) => void; children: ReactNode }): ReactNode {
  const client = useQueryClient();
  const { data: order, error } = useQuery(orderQuery(id));
  const claim = useQuery({
    queryKey: ['claim', id],
    queryFn: () => send('POST', `/api/orders/${id}/claim`, { body: { token: guestToken() } }),
    enabled: Boolean(useCurrentUser()) && order?.status === 'complete',
    gcTime: 0,
  });
  const hasAccount = claim.isSuccess || isRefusal(error, 'order_has_account', 401);
  useEffect(() => {
    if (!hasAccount) return;
    keepGuestToken(id, undefined);
    setGuest(false);
    void client.resetQueries({ queryKey: keys.orders });
  }, [hasAccount, id, client, setGuest]);

  if (hasAccount) return null;
  if (hasStatus(error, 401)) {
    return <PageHead title={t`This link no longer works`} lead={t`Open the link in your newest mail about this order, or contact the shop.`} />;
  }
  return (
    <>
      {children}
      {order && <Contact order={order} />}
    </>
  );
}

function Contact({ order }: { order: Order }): ReactNode {
  const email = useSale(order)?.contact?.email;
  const { sendsMail } = useShop();
  const [isOpen, setOpen] = useState(!sendsMail);
  return (
    <Panel>
      <p>{email && sendsMail ? t`Mail about this order goes to ${email}.` : t`You get no mail about this order, so keep its link.`}</p>
      {order.status === 'complete' && <Link to={wayIn()}>{t`Sign in to add this order to an account`}</Link>}
      <Button aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>{t`Your link and your details`}</Button>
      <Suspense fallback={null}>{isOpen && <GuestDetails id={order.id} />}</Suspense>
    </Panel>
  );
}
