// The part of an open order where money is asked for.
import { t } from '@lingui/core/macro';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { lazy, Suspense, useEffect, useRef, useState } from 'react';
import { Button } from '@/components/Button';
import { Countdown } from '@/components/Countdown';
import { ErrorNotice, focusOutcome, Notice, outcomeProps } from '@/components/Notice';
import { ProofOffer, useProofHelps } from '@/components/ProveAddress';
import { TermsNote } from '@/components/TermsNote';
import { announce } from '@/lib/announce';
import { hasStatus, isTransient } from '@/lib/api';
import { useRemaining } from '@/lib/clock';
import { money } from '@/lib/format';
import { keys } from '@/lib/keys';
import { useLiveState } from '@/lib/liveState';
import { patiently } from '@/lib/patiently';
import type { Order } from '@/lib/schema';
import { useConfig, useCurrency, useCurrentUser } from '@/lib/session';
import { useShop } from '@/lib/shop';
import { cancelOrder, lastToken, orderQuery, payOrder } from './api';
import { AwaitsProof } from './AwaitsProof';
import type { Billing } from './BillingAddress';
import { reasonText } from './declines';
import type { SandboxToken } from './sandbox';
import { SandboxCards } from './SandboxCards';
import type { CardForm } from './stripe';
import { totalOf } from './summary';
import css from './OrderView.module.css';
import { cardWords } from './sandbox';

const StripeCard = lazy(async () => ({ default: (await patiently(() => import('./StripeCard'))).StripeCard }));
const BillingAddress = lazy(async () => ({ default: (await patiently(() => import('./BillingAddress'))).BillingAddress }));
const PayLater = lazy(async () => ({ default: (await patiently(() => import('./PayLater'))).PayLater }));
const PendingPayment = lazy(async () => ({ default: (await patiently(() => import('./PendingPayment'))).PendingPayment }));

/** Why the last payment failed: words, and a code for it where there is one. */
export interface Declined {
  reason: string;
  code: string | undefined;
}

export function PaymentPanel({ order, declined }: { order: Order; declined: Declined | null }) {
  const config = useConfig();
  const { versions, paymentMethods } = useShop();
  const currency = useCurrency();
  const user = useCurrentUser();
  const client = useQueryClient();
  const [chosen, setChosen] = useState<SandboxToken>(() => lastChosen(order) ?? 'tok_visa');
  const [cardForm, setCardForm] = useState<CardForm | null>(null);
  const [leftAt, setLeftAt] = useState<number>(); // the version whose pending payment the buyer wants to replace
  const stripeKey = config.gateway !== 'sandbox' ? config.stripePublishableKey : null;

  const refresh = () => client.invalidateQueries({ queryKey: keys.orders });
  const mutationKey = keys.order(order.id);
  // The cache may be a render ahead, when saving the address has just changed the order's version.
  const pay = useMutation({ mutationKey, mutationFn: (token: string) => payOrder(client.getQueryData<Order>(mutationKey) ?? order, token, versions.terms), onSettled: refresh });
  // Stripe reads the card from its form, which has to stay on the page until then.
  const readCard = useMutation({ mutationFn: (reading: Promise<string>) => reading, onSuccess: (token) => pay.mutate(token) });
  // The payment brings the invoice, so an address that was typed is saved first, and a refused one stops the payment.
  const billing = useRef<Billing>(null);
  const saveAddress = useMutation({ mutationFn: (form: Billing) => form.saveTyped() });
  const start = () => {
    // Wallets open their sheet only within the click, so Stripe is asked before anything is awaited.
    const reading = cardForm?.tokenize();
    void reading?.catch(() => undefined); // readCard shows the error
    const charge = () => (reading ? readCard.mutate(reading) : pay.mutate(chosen));
    if (billing.current) saveAddress.mutate(billing.current, { onSuccess: charge });
    else charge();
  };
  const cancel = useMutation({ mutationFn: () => cancelOrder(order), onSettled: refresh });

  const needsProof = useProofHelps(pay.error);
  const left_ms = useRemaining(order.expiresAt);
  useEffect(() => {
    if (pay.error) focusOutcome();
  }, [pay.error]);

  const [title, lead] =
    config.gateway === 'sandbox' ? [t`Pick a pretend card`, t`No real money is involved. Each card shows what a real bank might do.`]
    : stripeKey && paymentMethods?.some((each) => each !== 'card') ? [t`Payment`, t`Your details go to Stripe, never to us.`]
    : stripeKey ? [t`Pay by card`, t`Your card details go to Stripe, never to us.`]
    : [t`This site takes cards through its API only`, t`Its operator has not set a publishable key for the card form.`];

  const letGo = (
    <>
      <ErrorNotice outcome error={cancel.error} />
      <LetGo busy={cancel.isPending} onLetGo={() => cancel.mutate()} />
    </>
  );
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
  const isDeclined = hasStatus(payError, 402); // whatever its code: there is one for each reason
  const why = isDeclined ? { reason: payError.message, code: payError.errors[0]?.code } : declined;
  const amount = money(totalOf(order), currency);
  const countdown = order.paysLater ? <Suspense fallback={null}><PayLater order={order} /></Suspense> : <Countdown until={order.expiresAt} outOf_ms={config.orderLifetimeMs} label={t`Reserved for you`} />;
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
      {why && (
        <Notice tone="bad" outcome title={t`The payment did not go through`}>
          {isOfCard(why) ? t`The bank says: ${{ reason: sentenceOf(why) }} Nothing was charged. Try another card while your reservation lasts.` : sentenceOf(why)}
        </Notice>
      )}
      {!isDeclined && <ErrorNotice outcome error={readCard.error ?? payError} />}
      <ProofOffer error={payError} />
      <Suspense fallback={null}>{order.taxRate !== undefined && <BillingAddress ref={billing} order={order} />}</Suspense>
      <div className={css.payForm}>
        <div className={css.payHead}>
          <h2>{title}</h2>
          <p className="soft">{lead}</p>
        </div>
        {config.gateway === 'sandbox' && <SandboxCards chosen={chosen} onChoose={setChosen} />}
        {stripeKey && (
          <Suspense fallback={null}>
            <StripeCard publishableKey={stripeKey} usesIntents={config.gateway === 'stripe_intents'} total={totalOf(order)} onReady={setCardForm} />
          </Suspense>
        )}
        <div className={css.payNow}>
          <TermsNote />
          <Button
            look={needsProof ? 'plain' : 'primary'}
            wide
            disabled={config.gateway !== 'sandbox' && cardForm === null}
            busy={saveAddress.isPending || readCard.isPending}
            onClick={start}
          >
            {t`Pay ${{ price: amount }}`}
          </Button>
        </div>
      </div>
      {letGo}
    </div>
  );
}

// There is no way back: others may have the ticket at once. So it takes two clicks, and the second of a
// double click keeps it.
function LetGo({ busy, onLetGo }: { busy: boolean; onLetGo: () => void }) {
  const [isAsked, setAsked] = useState(false);
  const ask = () => {
    setAsked(!isAsked);
    announce(isAsked ? '' : t`This ends your reservation at once, so that others can order.`);
  };
  return (
    <div className={css.letGo}>
      {!busy && (
        <Button look={isAsked ? 'plain' : 'danger'} onClick={ask}>
          {isAsked ? t`Keep it` : t`Let it go`}
        </Button>
      )}
      {isAsked && (
        <Button look="danger" busy={busy} onClick={onLetGo}>
          {busy ? t`Letting it go…` : t`Yes, let it go`}
        </Button>
      )}
      <span className="soft">{t`This ends your reservation at once, so that others can order.`}</span>
    </div>
  );
}

// Only the order says that a card is being charged. Until then a busy node may refuse the payment,
// and whoever left would lose the ticket.
function Charging({ order }: { order: Order }) {
  const isSending = order.status === 'created';
  const isAway = useLiveState() === 'offline';
  useQuery({ ...orderQuery(order.id), refetchInterval: isSending && 1_000 });
  return (
    <div className={css.charging} role="status" {...outcomeProps}>
      <h2>{!isSending ? t`Your card is being charged` : isAway ? t`Waiting for the connection` : t`Sending your payment`}</h2>
      <div className={css.wire} aria-hidden="true" />
      <p className="soft">
        {isSending
          ? t`Keep this page open: your payment has not been confirmed yet. Sending it again counts as the same payment: you pay at most once.`
          : t`The bank has not answered yet. You can leave or reload this page: your card is charged at most once, and your reservation lasts until then.`}
      </p>
    </div>
  );
}

function lastChosen(order: Order): SandboxToken | null {
  const token = lastToken(order);
  return token !== undefined && token in cardWords() ? (token as SandboxToken) : null;
}

// What no other card would change is said in the words of the service alone.
const notOfCard = /^(authentication|amount|payment)_/;
const isOfCard = ({ code = '' }: Declined) => !notOfCard.test(code);

function sentenceOf({ reason, code }: Declined): string {
  const text = reasonText({ message: reason, code });
  return /[.!?]$/.test(text) ? text : `${text}.`;
}
