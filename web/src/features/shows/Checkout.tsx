// The button that orders what was chosen, and leads to the order or to the basket.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { lazy, type ReactNode, Suspense, useState } from 'react';
import { Button, ButtonLink } from '@/components/Button';
import { ErrorNotice } from '@/components/Notice';
import { ProofOffer, useProofHelps } from '@/components/ProveAddress';
import { TermsNote } from '@/components/TermsNote';
import { isRefusal } from '@/lib/api';
import { addToBasket, arePaidTogether, isOpen, useBasket } from '@/lib/basket';
import { serverNow } from '@/lib/clock';
import type { Exchange } from '@/lib/exchange';
import { isolated } from '@/lib/format';
import { guestToken } from '@/lib/guest';
import { keys } from '@/lib/keys';
import { patiently } from '@/lib/patiently';
import { navigate, wayIn } from '@/lib/router';
import { useConfig, useCurrentUser } from '@/lib/session';
import { useShop } from '@/lib/shop';
import { readStored } from '@/lib/storage';
import type { Show } from './api';
import { putGuestName } from './guestName';
import { orderAsGuest, orderAsUser, type Product, useGuestOf } from './placeOrder';
import css from './shows.module.css';
import { type Cart, shareCart } from './useCart';

const GuestForm = lazy(async () => ({
  default: (await patiently(() => import('./GuestForm'))).GuestForm,
}));

interface Props {
  show: Show;
  product: Product;
  exchange: Exchange | undefined;
  cart: Cart;
  wish: object;
  code: string | undefined;
  later: Cart['later'];
  isFree: boolean;
  label: string | null; // null while nothing can be ordered
  onRefused: (error: unknown) => void;
}

interface Attempt {
  cart: Cart;
  code: string | undefined;
  order: object;
}

export function Checkout({
  show,
  product,
  exchange,
  cart,
  wish,
  code,
  later,
  isFree,
  label,
  onRefused,
}: Props): ReactNode {
  const user = useCurrentUser();
  const client = useQueryClient();
  const { orderLifetimeMs } = useConfig();
  const { guestCheckout, versions } = useShop();
  const [isAsking, setAsking] = useState(false);

  // An exchange stays with the buyer of the old order, whoever is signed in.
  const token = exchange && guestToken(exchange.orderId);
  const isGuest = exchange
    ? token !== undefined
    : user === null && guestCheckout && !show.needsAccount;
  const paysLater = Boolean(user && later);
  const parties = { sellerId: show.userId, userId: user?.id ?? null };
  const companion = useBasket().findLast((each) => isOpen(each) && arePaidTogether(each, parties));
  const joinsBasket = companion !== undefined && !exchange && !paysLater && !isFree;
  const { guest, isLoading } = useGuestOf(
    isGuest ? (exchange?.orderId ?? companion?.id) : undefined,
  );

  const order = {
    ...(product.path ? {} : { showId: show.id }),
    ...wish,
    code,
    termsVersion: versions.terms,
    exchange: exchange && { ...exchange, token },
    ...(paysLater ? { payLater: true, ...later } : {}),
  };
  const reserve = useMutation({
    mutationFn: async (sent: Attempt): Promise<string> => {
      if (guest) return orderAsGuest(product, sent.order, guest);
      const id = await orderAsUser(product, sent.order);
      if (!later?.invoice) await putGuestName(id, user?.email);
      return id;
    },
    onError: onRefused,
    onSuccess: () => void client.invalidateQueries({ queryKey: keys.myOrders }),
  });
  const open = (id: string): void => {
    // The basket's page corrects the deadline when it reads the order.
    if (joinsBasket)
      addToBasket({ id, ...parties, until: new Date(serverNow() + orderLifetimeMs).toISOString() });
    navigate(joinsBasket ? '/basket' : `/orders/${id}`);
  };
  const error =
    reserve.variables?.cart === cart && reserve.variables.code === code && reserve.error;
  const needsProof = useProofHelps(error);
  const holdsTooMany = isRefusal(reserve.error, 'too_many_unpaid_places', 400);
  const needsDetails = isGuest && !guest;
  const start = (): void =>
    needsDetails ? setAsking(true) : reserve.mutate({ cart, code, order }, { onSuccess: open });
  const lastOrder =
    isGuest && !exchange && readStored<string>('local', `usher:ordered:${product.id}`);
  return (
    <>
      <ErrorNotice
        error={error}
        actions={
          holdsTooMany && (
            <ButtonLink
              to={guest ? '/basket' : '/my-tickets'}
            >{t`See my unpaid orders`}</ButtonLink>
          )
        }
      />
      <ProofOffer error={error} email={guest?.email} onSent={() => shareCart(product.id)} />
      {show.needsAccount && !error && (
        <p
          className={css.small}
        >{t`This show needs an account with a confirmed e-mail address.`}</p>
      )}
      {needsDetails && isAsking && label ? (
        <Suspense fallback={null}>
          <GuestForm
            product={product}
            label={label}
            order={order}
            onPlaced={open}
            onRefused={onRefused}
          />
        </Suspense>
      ) : (
        (user !== null || isGuest) && (
          <Button
            look={needsProof ? 'plain' : 'primary'}
            disabled={!label || isLoading}
            busy={reserve.isPending}
            onClick={start}
          >
            {label && needsDetails && !isLoading
              ? t`Continue as a guest`
              : (label ?? t`Choose your tickets`)}
          </Button>
        )
      )}
      {label && (joinsBasket || guest) && (
        <p className={css.small}>
          {joinsBasket && t`This goes into your basket.`}{' '}
          {guest &&
            t`You are ordering as ${{ name: isolated(guest.name) }} (${{ email: guest.email }}).`}
        </p>
      )}
      {label && (user || guest || isAsking) && <TermsNote />}
      {user === null && !guest && (
        <ButtonLink
          look={isGuest ? 'quiet' : 'primary'}
          to={wayIn()}
        >{t`Sign in to buy`}</ButtonLink>
      )}
      {lastOrder && guestToken(lastOrder) && !label && (
        <ButtonLink to={`/orders/${lastOrder}`}>{t`Go to your last order`}</ButtonLink>
      )}
    </>
  );
}
