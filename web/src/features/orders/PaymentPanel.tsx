// The part of an open order where money is asked for.
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { lazy, Suspense, useEffect, useState } from 'react';
import { Button } from '@/components/Button';
import { Countdown } from '@/components/Countdown';
import { ErrorNotice, focusOutcome, Notice, outcomeProps } from '@/components/Notice';
import { announce } from '@/lib/announce';
import { hasStatus, isTransient } from '@/lib/api';
import { useRemaining } from '@/lib/clock';
import { money } from '@/lib/format';
import { keys } from '@/lib/keys';
import { useLiveState } from '@/lib/liveState';
import { patiently } from '@/lib/patiently';
import type { Order } from '@/lib/schema';
import { useConfig, useCurrency } from '@/lib/session';
import { orderTexts } from '@/lib/orderTexts';
import { stripeTexts } from '@/lib/stripeTexts';
import { cancelOrder, lastToken, orderQuery, payOrder } from './api';
import type { SandboxToken } from './sandbox';
import { SandboxCards } from './SandboxCards';
import type { CardForm } from './stripe';
import { totalOf } from './summary';
import css from './OrderView.module.css';

const StripeCard = lazy(async () => ({ default: (await patiently(() => import('./StripeCard'))).StripeCard }));
const PendingPayment = lazy(async () => ({ default: (await patiently(() => import('./PendingPayment'))).PendingPayment }));

/** Why the last payment failed: words, and a code for it where there is one. */
export interface Declined {
  reason: string;
  code: string | undefined;
}

export function PaymentPanel({ order, declined }: { order: Order; declined: Declined | null }) {
  const config = useConfig();
  const currency = useCurrency();
  const client = useQueryClient();
  const [chosen, setChosen] = useState<SandboxToken>(() => lastChosen(order) ?? 'tok_visa');
  const [cardForm, setCardForm] = useState<CardForm | null>(null);
  const stripeKey = config.gateway !== 'sandbox' ? config.stripePublishableKey : null;

  const refresh = () => client.invalidateQueries({ queryKey: keys.orders });
  const mutationKey = keys.order(order.id);
  const pay = useMutation({ mutationKey, mutationFn: (token: string) => payOrder(order, token), onSettled: refresh });
  // Stripe reads the card from its form, which has to stay on the page until then.
  const readCard = useMutation({ mutationFn: (form: CardForm) => form.tokenize(), onSuccess: (token) => pay.mutate(token) });
  const cancel = useMutation({ mutationFn: () => cancelOrder(order), onSettled: refresh });

  const left_ms = useRemaining(order.expiresAt);
  useEffect(() => {
    if (pay.error) focusOutcome();
  }, [pay.error]);

  const [title, lead] =
    config.gateway === 'sandbox' ? [orderTexts.sandbox.title, orderTexts.sandbox.lead]
    : stripeKey ? [stripeTexts.title, stripeTexts.lead]
    : [stripeTexts.missing, stripeTexts.missingBody];

  const letGo = (
    <>
      <ErrorNotice outcome error={cancel.error} />
      <LetGo busy={cancel.isPending} onLetGo={() => cancel.mutate()} />
    </>
  );
  const charging = <Charging order={order} />;
  if (order.status === 'awaiting:payment') {
    return (
      <Suspense fallback={charging}>
        <PendingPayment order={order} charging={charging} letGo={letGo} />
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
      <Notice tone="wait" outcome title={orderTexts.order.timeUp}>
        {orderTexts.order.timeUpBody}
      </Notice>
    );
  }
  // What this window was told just now, or what the order's history says: the same words.
  const isDeclined = hasStatus(payError, 402); // whatever its code: there is one for each reason
  const why = isDeclined ? { reason: payError.message, code: payError.errors[0]?.code } : declined;
  const amount = money(totalOf(order), currency);
  const countdown = <Countdown until={order.expiresAt} outOf_ms={config.orderLifetimeMs} label={orderTexts.order.timeLeft} />;
  if (totalOf(order) === 0) {
    return (
      <div className={css.pay}>
        {countdown}
        <ErrorNotice outcome error={payError} />
        <Button look="primary" wide onClick={() => pay.mutate('free')}>
          {orderTexts.seats.accept}
        </Button>
        {letGo}
      </div>
    );
  }
  return (
    <div className={css.pay}>
      {countdown}
      {why && (
        <Notice tone="bad" outcome title={isOfCard(why) ? orderTexts.order.declined : orderTexts.order.notPaid}>
          {isOfCard(why) ? orderTexts.order.declinedBody(sentence(why.reason)) : sentence(why.reason)}
        </Notice>
      )}
      {!isDeclined && <ErrorNotice outcome error={readCard.error ?? payError} />}
      <div className={css.payHead}>
        <h2>{title}</h2>
        <p className="soft">{lead}</p>
      </div>
      {config.gateway === 'sandbox' && <SandboxCards chosen={chosen} onChoose={setChosen} />}
      {stripeKey && (
        <Suspense fallback={null}>
          <StripeCard publishableKey={stripeKey} usesIntents={config.gateway === 'stripe_intents'} onReady={setCardForm} />
        </Suspense>
      )}
      <Button
        look="primary"
        wide
        className={css.payNow}
        disabled={config.gateway !== 'sandbox' && cardForm === null}
        busy={readCard.isPending}
        onClick={() => (cardForm ? readCard.mutate(cardForm) : pay.mutate(chosen))}
      >
        {orderTexts.order.pay(amount)}
      </Button>
      {letGo}
    </div>
  );
}

// There is no way back: others may have the ticket at once. So it takes two clicks, and the second of a
// double click keeps it.
function LetGo({ busy, onLetGo }: { busy: boolean; onLetGo: () => void }) {
  const [isAsked, setAsked] = useState(false);
  const { cancel, cancelHint, cancelling, cancelSurely, keep } = orderTexts.order;
  const ask = () => {
    setAsked(!isAsked);
    announce(isAsked ? '' : cancelHint);
  };
  return (
    <div className={css.letGo}>
      {!busy && (
        <Button look={isAsked ? 'plain' : 'danger'} onClick={ask}>
          {isAsked ? keep : cancel}
        </Button>
      )}
      {isAsked && (
        <Button look="danger" busy={busy} onClick={onLetGo}>
          {busy ? cancelling : cancelSurely}
        </Button>
      )}
      <span className="soft">{cancelHint}</span>
    </div>
  );
}

// Only the order says that a card is being charged. Until then a busy node may refuse the payment,
// and whoever left would lose the ticket.
function Charging({ order }: { order: Order }) {
  const isSending = order.status === 'created';
  const isAway = useLiveState() === 'offline';
  useQuery({ ...orderQuery(order.id), refetchInterval: isSending && 1_000 });
  const { awayTitle, sendingTitle, sendingBody, chargingTitle, chargingBody } = orderTexts.order;
  return (
    <div className={css.charging} role="status" {...outcomeProps}>
      <h2>{!isSending ? chargingTitle : isAway ? awayTitle : sendingTitle}</h2>
      <div className={css.wire} aria-hidden="true" />
      <p className="soft">{isSending ? sendingBody : chargingBody}</p>
    </div>
  );
}

function lastChosen(order: Order): SandboxToken | null {
  const token = lastToken(order);
  return token !== undefined && token in orderTexts.sandbox.cards ? (token as SandboxToken) : null;
}

// What no other card would change is said in the words of the service alone.
const notOfCard = /^(authentication|amount|payment)_/;
const isOfCard = ({ code = '' }: Declined) => !notOfCard.test(code);

const sentence = (text: string) => (/[.!?]$/.test(text) ? text : `${text}.`);
