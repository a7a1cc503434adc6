// The part of an open order where money is asked for.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { lazy, type ReactNode, Suspense, useEffect, useState } from 'react';
import { Button } from '@/components/Button';
import { Countdown } from '@/components/Countdown';
import { ErrorNotice, focusOutcome, Notice } from '@/components/Notice';
import { ProofOffer, useProofHelps } from '@/components/ProveAddress';
import { TermsNote } from '@/components/TermsNote';
import { isTransient } from '@/lib/api';
import { appliedGiftCards } from '@/lib/basket';
import { useRemaining } from '@/lib/clock';
import { keys } from '@/lib/keys';
import { patiently } from '@/lib/patiently';
import type { Order } from '@/lib/schema';
import { useConfig, useCurrentUser } from '@/lib/session';
import { useShop } from '@/lib/shop';
import { lastToken, payOrder } from './api';
import { AwaitsProof } from './AwaitsProof';
import { BasketOptions } from './basket/BasketOptions';
import { Charging } from './Charging';
import { type Declined, declineIn, DeclineNotice } from './DeclineNotice';
import { LetGo } from './LetGo';
import { totalOf } from './summary';
import { useCardPayment } from './useCardPayment';
import css from './OrderView.module.css';

const PayLater = lazy(async () => ({ default: (await patiently(() => import('./PayLater'))).PayLater }));
const PendingPayment = lazy(async () => ({ default: (await patiently(() => import('./PendingPayment'))).PendingPayment }));
const BasketPayment = lazy(async () => ({ default: (await patiently(() => import('./basket/BasketPayment'))).BasketPayment }));

export function PaymentPanel({ order, declined }: { order: Order; declined: Declined | null }): ReactNode {
  const [usesGiftCard, setUsesGiftCard] = useState(() => appliedGiftCards(order.id).length > 0);
  if (!order.needsBasket && !usesGiftCard) return <PlainPayment order={order} declined={declined} onGiftCard={() => setUsesGiftCard(true)} />;
  return (
    <BasketPayment orders={[order]} asksForCode={usesGiftCard} option={order.seasonId !== undefined && <BasketOptions order={order} />}>
      <LetGo order={order} />
    </BasketPayment>
  );
}

function PlainPayment({ order, declined, onGiftCard }: { order: Order; declined: Declined | null; onGiftCard: () => void }): ReactNode {
  const config = useConfig();
  const { versions } = useShop();
  const user = useCurrentUser();
  const client = useQueryClient();
  const [leftAt, setLeftAt] = useState<number>(); // the version whose pending payment the buyer wants to replace

  const mutationKey = keys.order(order.id);
  // The cache may be a render ahead, when saving the address has just changed the order's version.
  const pay = useMutation({ mutationKey, mutationFn: (token: string) => payOrder(client.getQueryData<Order>(mutationKey) ?? order, token, versions.terms), onSettled: () => client.invalidateQueries({ queryKey: keys.orders }) });
  const needsProof = useProofHelps(pay.error);
  const card = useCardPayment({ due: totalOf(order), billed: order.taxRate === undefined ? undefined : [order], pay: (token = 'free') => pay.mutate(token), look: needsProof ? 'plain' : 'primary', lastCard: lastToken(order) });
  const left_ms = useRemaining(order.expiresAt);
  useEffect(() => {
    if (pay.error) focusOutcome();
  }, [pay.error]);

  const letGo = !order.giftCard && <LetGo order={order} />;
  const charging = <Charging order={order} />;
  if (order.status === 'awaiting:payment' && leftAt !== order.version) {
    return (
      <Suspense fallback={charging}>
        <PendingPayment order={order} charging={charging} letGo={letGo} onLeave={() => setLeftAt(order.version)} />
      </Suspense>
    );
  }
  // Also by a panel that was left meanwhile.
  if (client.isMutating({ mutationKey })) return charging;
  const payError = pay.error;
  // By our reckoning; the server says when it is so, within a moment. Not while nobody knows what
  // became of a payment.
  if (left_ms <= 0 && !isTransient(payError)) {
    return (
      <Notice tone="wait" outcome title={t`Time is up`}>
        {t`Your reservation is ending.`}
      </Notice>
    );
  }
  // What this window was told just now, or what the order's history says: the same words.
  const justDeclined = declineIn(payError);
  const why = justDeclined ?? declined;
  const countdown = order.paysLater ? <Suspense fallback={null}><PayLater order={order} /></Suspense> : <Countdown until={order.expiresAt} outOf_ms={config.orderLifetimeMs} label={order.giftCard ? t`Time left to pay` : t`Reserved for you`} />;
  if (totalOf(order) === 0) {
    return (
      <div className={css.pay}>
        {countdown}
        <ErrorNotice outcome error={payError} />
        {order.awaitsProof && <AwaitsProof order={order} />}
        <TermsNote />
        {(!order.awaitsProof || user?.id === order.userId) && (
          <Button look={order.awaitsProof ? 'plain' : 'primary'} wide onClick={() => pay.mutate('free')}>
            {t`Accept for free`}
          </Button>
        )}
        {letGo}
      </div>
    );
  }
  return (
    <div className={css.pay}>
      {countdown}
      {why && <DeclineNotice {...why} />}
      {!justDeclined && <ErrorNotice outcome error={card.error ?? payError} />}
      <ProofOffer error={payError} />
      <BasketOptions order={order} onGiftCard={onGiftCard} />
      {card.form}
      {letGo}
    </div>
  );
}
