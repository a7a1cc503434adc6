// A payment without an outcome, and its 3-D Secure challenge if it has one. The challenge is read
// from the server and never stored in the browser, so a reload or another tab resumes it.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useEffect } from 'react';
import { Button } from '@/components/Button';
import { Countdown } from '@/components/Countdown';
import { ErrorNotice, Notice, outcomeProps } from '@/components/Notice';
import { command } from '@/lib/api';
import { useRemaining } from '@/lib/clock';
import { guestToken } from '@/lib/guest';
import { keys } from '@/lib/keys';
import type { Order } from '@/lib/schema';
import { useConfig } from '@/lib/session';
import css from './OrderView.module.css';
import { runChallenge } from './stripe';
import { useBasketSale, useSale } from './useSale';

/** The order that is charged, and the guest's token for it. A basket takes the token of its first order. */
interface Payer {
  id: string;
  bearer: string | undefined;
}

/** Has the server read the payment from the gateway now, without waiting for a webhook or a poll. */
const sync = ({ id, bearer }: Payer, body: object = {}): Promise<unknown> => command('POST', `/api/orders/${id}/payment/sync`, { body, bearer });

/** `onLeave` asks for the card form. It is not needed for a basket, whose end reopens its orders. */
export function PendingPayment({ order, charging, letGo, onLeave }: { order: Order; charging: ReactNode; letGo?: ReactNode; onLeave?: () => void }): ReactNode {
  const { gateway, stripePublishableKey, orderLifetimeMs } = useConfig();
  const client = useQueryClient();
  const own = useSale(order);
  const basketId = own?.basketId;
  const basket = useBasketSale(basketId, order);
  const sale = basketId ? basket : own;
  const payer = { id: basketId ?? order.id, bearer: guestToken(order.id) };
  const endBasket = useMutation({ mutationFn: () => command('DELETE', `/api/orders/${payer.id}`, { bearer: payer.bearer }), onSettled: () => client.invalidateQueries({ queryKey: keys.orders }) });
  const left_ms = useRemaining(order.expiresAt);
  const secret = sale?.payment?.status === 'requires_action' && sale.payment.clientSecret;
  if (!secret) return charging;
  return (
    <div className={css.pay}>
      <Countdown until={sale.holdUntil} outOf_ms={orderLifetimeMs} label={t`Reserved for you`} />
      <div className={css.payHead} role="status" {...outcomeProps}>
        <h2>{t`Confirm this payment with your bank`}</h2>
        <p className="soft">{t`Your bank asks for 3-D Secure authentication. You can reload this page: the ticket stays reserved, and you pay at most once.`}</p>
      </div>
      {gateway === 'sandbox' ? (
        <SandboxChallenge payer={payer} />
      ) : (
        stripePublishableKey && <StripeChallenge key={secret} payer={payer} publishableKey={stripePublishableKey} secret={secret} />
      )}
      <ErrorNotice error={endBasket.error} />
      {left_ms > 0 && <Button wide busy={endBasket.isPending} onClick={basketId ? () => endBasket.mutate() : onLeave}>{t`Pay another way`}</Button>}
      {!basketId && letGo}
    </div>
  );
}

function StripeChallenge({ payer, publishableKey, secret }: { payer: Payer; publishableKey: string; secret: string }): ReactNode {
  const client = useQueryClient();
  const { mutate, isPending, isError } = useMutation({
    // Sync after an error too: Stripe.js throws if the challenge was answered before a reload.
    mutationFn: (opens: boolean) => (opens ? runChallenge(publishableKey, secret) : Promise.resolve()).finally(() => sync(payer)),
    onSettled: () => client.invalidateQueries({ queryKey: keys.orders }),
  });
  useEffect(() => {
    // A buyer who has come back from the bank's page is not sent there again.
    const isBack = new URLSearchParams(window.location.search).get('payment_intent_client_secret') === secret || (performance.getEntriesByType('navigation')[0] as PerformanceNavigationTiming | undefined)?.type === 'back_forward';
    const timer = setTimeout(() => mutate(!isBack)); // cancellable, so that a remount opens one dialog
    return () => clearTimeout(timer);
  }, [mutate, secret]);
  return (
    <>
      {isError && <Notice tone="bad">{t`The confirmation did not finish. Check that nothing blocks js.stripe.com, and try again.`}</Notice>}
      <Button look="primary" wide busy={isPending} onClick={() => mutate(true)}>
        {t`Open the bank’s window`}
      </Button>
    </>
  );
}

function SandboxChallenge({ payer }: { payer: Payer }): ReactNode {
  const client = useQueryClient();
  const answer = useMutation({
    mutationFn: (challenge: 'pass' | 'fail') => sync(payer, { challenge }),
    onSettled: () => client.invalidateQueries({ queryKey: keys.orders }),
  });
  const buttons = (['pass', 'fail'] as const).map((choice) => (
    <Button key={choice} look={choice === 'pass' ? 'primary' : 'plain'} busy={answer.isPending} onClick={() => answer.mutate(choice)}>
      {choice === 'pass' ? t`Approve the payment` : t`Fail the challenge`}
    </Button>
  ));
  return (
    <>
      <Notice tone="wait" title={t`Sandbox bank`} actions={buttons}>
        {t`A real bank would ask for a code, or for approval in its app.`}
      </Notice>
      <ErrorNotice error={answer.error} />
    </>
  );
}
