// Asks for a card, in Stripe's form or among the sandbox's, and hands it on for a payment.
import { t } from '@lingui/core/macro';
import { useMutation } from '@tanstack/react-query';
import { lazy, type ReactNode, Suspense, useRef, useState } from 'react';
import { Button, type ButtonLook } from '@/components/Button';
import { TermsNote } from '@/components/TermsNote';
import { money } from '@/lib/format';
import { patiently } from '@/lib/patiently';
import type { Order } from '@/lib/schema';
import { useConfig, useCurrency } from '@/lib/session';
import { useShop } from '@/lib/shop';
import type { Billing } from './BillingAddress';
import css from './OrderView.module.css';
import { cardWords, type SandboxToken } from './sandbox';
import { SandboxCards } from './SandboxCards';
import type { CardForm } from './stripe';

const StripeCard = lazy(async () => ({
  default: (await patiently(() => import('./StripeCard'))).StripeCard,
}));
const BillingAddress = lazy(async () => ({
  default: (await patiently(() => import('./BillingAddress'))).BillingAddress,
}));

interface Terms {
  /** What is charged. At 0 no card is asked for, and `pay` gets none. */
  due: number;
  /** The orders that get the billing address. The form shows that of the first. */
  billed: [Order, ...string[]] | undefined;
  pay: (card: string | undefined) => void;
  label?: string;
  look?: ButtonLook;
  isBusy?: boolean;
  lastCard?: string;
}

/** A hook, so that the chosen card outlasts the form, which is hidden while a card is charged. */
export function useCardPayment({
  due,
  billed,
  pay,
  label,
  look = 'primary',
  isBusy = false,
  lastCard = '',
}: Terms): { form: ReactNode; error: unknown } {
  const { gateway, stripePublishableKey } = useConfig();
  const { paymentMethods } = useShop();
  const currency = useCurrency();
  const [chosen, setChosen] = useState(() =>
    lastCard in cardWords() ? (lastCard as SandboxToken) : 'tok_visa',
  );
  const [cardForm, setCardForm] = useState<CardForm | null>(null);
  const stripeKey = gateway !== 'sandbox' ? stripePublishableKey : null;
  const needsCard = due > 0;

  // Stripe reads the card from its form, which has to stay on the page until then.
  const readCard = useMutation({
    mutationFn: (reading: Promise<string>) => reading,
    onSuccess: (card) => pay(card),
  });
  // The payment brings the invoice, so an address that was typed is saved first, and a refused one stops the payment.
  const billing = useRef<Billing>(null);
  const saveAddress = useMutation({ mutationFn: (form: Billing) => form.saveTyped() });
  const start = (): void => {
    // Wallets open their sheet only within the click, so Stripe is asked before anything is awaited.
    const reading = cardForm?.tokenize();
    void reading?.catch(() => undefined); // readCard shows the error
    const charge = (): void =>
      reading ? readCard.mutate(reading) : pay(needsCard ? chosen : undefined);
    if (billing.current) saveAddress.mutate(billing.current, { onSuccess: charge });
    else charge();
  };

  const [title, lead] =
    gateway === 'sandbox'
      ? [
          t`Pick a pretend card`,
          t`No real money is involved. Each card shows what a real bank might do.`,
        ]
      : stripeKey && paymentMethods?.some((each) => each !== 'card')
        ? [t`Payment`, t`Your details go to Stripe, never to us.`]
        : stripeKey
          ? [t`Pay by card`, t`Your card details go to Stripe, never to us.`]
          : [
              t`This site takes cards through its API only`,
              t`Its operator has not set a publishable key for the card form.`,
            ];
  const [order, ...others] = billed ?? [];
  const form = (
    <>
      <Suspense fallback={null}>
        {order && <BillingAddress ref={billing} order={order} others={others} />}
      </Suspense>
      <div className={css.payForm}>
        {needsCard && (
          <div className={css.payHead}>
            <h2>{title}</h2>
            <p className="soft">{lead}</p>
          </div>
        )}
        {needsCard && gateway === 'sandbox' && (
          <SandboxCards chosen={chosen} onChoose={setChosen} />
        )}
        {needsCard && stripeKey && (
          <Suspense fallback={null}>
            <StripeCard publishableKey={stripeKey} total={due} onReady={setCardForm} />
          </Suspense>
        )}
        <div className={css.payNow}>
          <TermsNote />
          <Button
            look={look}
            wide
            disabled={needsCard && gateway !== 'sandbox' && cardForm === null}
            busy={isBusy || saveAddress.isPending || readCard.isPending}
            onClick={start}
          >
            {label ?? t`Pay ${{ price: money(due, currency) }}`}
          </Button>
        </div>
      </div>
    </>
  );
  return { form, error: needsCard ? readCard.error : null };
}
