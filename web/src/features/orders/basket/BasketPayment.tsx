// Pays one or several orders at once, with gift cards, exchanged tickets and a card for the rest.
import { t } from '@lingui/core/macro';
import { keepPreviousData, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useEffect, useState } from 'react';
import { Button } from '@/components/Button';
import { Countdown } from '@/components/Countdown';
import { ErrorNotice, focusOutcome } from '@/components/Notice';
import { ProofOffer } from '@/components/ProveAddress';
import { appliedGiftCards, keepGiftCards } from '@/lib/basket';
import { money } from '@/lib/format';
import { keys } from '@/lib/keys';
import type { Order } from '@/lib/schema';
import { useOffersOf } from '@/lib/sellerOffers';
import { useConfig, useCurrency } from '@/lib/session';
import { useShop } from '@/lib/shop';
import { Charging } from '../Charging';
import { declineIn, DeclineNotice } from '../DeclineNotice';
import { ExchangeNotice } from '../ExchangeNotice';
import css from '../OrderView.module.css';
import { PendingPayment } from '../PendingPayment';
import { useCardPayment } from '../useCardPayment';
import { useSale } from '../useSale';
import { type Parts, partsOf, payBasket, quote } from './api';
import { GiftCardEntry } from './GiftCardEntry';
import { QuoteLines } from './QuoteLines';
import { useLateDecline } from './useLateDecline';

interface Props {
  orders: [Order, ...Order[]];
  asksForCode?: boolean;
  /** Lays out the orders and the payment. The caller then shows the refusals of single orders. */
  frame?: (payment: ReactNode, error: unknown) => ReactNode;
  option?: ReactNode;
  children?: ReactNode;
}

export function BasketPayment({
  orders,
  asksForCode = false,
  frame,
  option,
  children,
}: Props): ReactNode {
  const client = useQueryClient();
  const currency = useCurrency();
  const { orderLifetimeMs } = useConfig();
  const { versions } = useShop();
  const [first] = orders;
  const sale = useSale(first);
  const takesGiftCards = useOffersOf(first.showId)?.takesGiftCards;
  const [giftCards, setGiftCards] = useState(() => appliedGiftCards(first.id));
  useEffect(() => keepGiftCards(first.id, giftCards), [first.id, giftCards]);
  const parts = partsOf(
    orders.map(({ id }) => id),
    giftCards,
  );
  const pending = orders.find(({ status }) => status === 'awaiting:payment');

  const quoted = useQuery({
    queryKey: [...keys.orders, 'quote', parts],
    queryFn: ({ signal }) => quote(parts, signal),
    enabled: !pending,
    placeholderData: keepPreviousData,
    staleTime: 0,
    gcTime: 0,
  });
  const terms = quoted.error ? undefined : quoted.data;
  const due = terms?.due ?? 0;
  const lateDecline = useLateDecline(first);
  const pay = useMutation({
    mutationFn: (sent: { parts: Parts; card?: string }) =>
      payBasket(sent.parts, due, sent.card, versions.terms),
    onMutate: lateDecline.forget,
    onSuccess: ({ orderId }) => lateDecline.watch(orderId),
    // Orders that are paid have no quote.
    onSettled: (_, failure) =>
      client.invalidateQueries({
        queryKey: keys.orders,
        predicate: ({ queryKey }) => failure !== null || !queryKey.includes('quote'),
      }),
  });
  useEffect(() => {
    if (pay.error) focusOutcome();
  }, [pay.error]);

  const isExchange = sale?.exchange !== undefined;
  const price = money(due, currency);
  const billed = new Set([...(sale?.season?.orderIds ?? []), ...orders.map(({ id }) => id)]);
  billed.delete(first.id);
  const card = useCardPayment({
    due,
    billed: orders.some(({ taxRate }) => taxRate !== undefined) ? [first, ...billed] : undefined,
    pay: (token) => pay.mutate({ parts, card: token }),
    label: isExchange
      ? due > 0
        ? t`Exchange and pay ${price}`
        : t`Confirm the exchange`
      : due > 0
        ? undefined
        : t`Complete the purchase`,
    isBusy: pay.isPending || quoted.isPlaceholderData,
  });

  // A refusal names its part by position, so it is dropped once the parts change.
  const payError =
    JSON.stringify(pay.variables?.parts) === JSON.stringify(parts) ? pay.error : null;
  const justDeclined = declineIn(payError);
  const decline = justDeclined ?? lateDecline.declined;
  const error = quoted.failureReason ?? card.error ?? (justDeclined ? null : payError);
  const shownAtParts = [
    ...giftCards.map((_, at) => `giftCards[${at}]`),
    ...(frame ? orders.map((_, at) => `orders[${at}]`) : []),
  ];
  const [until = first.expiresAt] = orders.map(({ expiresAt }) => expiresAt).sort();
  const payment = pending ? (
    <PendingPayment order={pending} charging={<Charging order={pending} />} />
  ) : (
    <div className={css.pay}>
      <Countdown until={until} outOf_ms={orderLifetimeMs} label={t`Reserved for you`} />
      {decline && <DeclineNotice {...decline} />}
      <ErrorNotice
        outcome
        error={error}
        fields={shownAtParts}
        actions={
          quoted.error && (
            <Button
              busy={quoted.isFetching}
              onClick={() => void quoted.refetch()}
            >{t`Try again`}</Button>
          )
        }
      />
      <ProofOffer error={payError} />
      {sale?.exchange && <ExchangeNotice {...sale.exchange} />}
      {option}
      {(takesGiftCards === true || asksForCode || giftCards.length > 0) && (
        <GiftCardEntry
          parts={parts}
          uses={quoted.isPlaceholderData ? undefined : terms?.giftCards}
          error={error}
          startsOpen={asksForCode && giftCards.length === 0 && pay.isIdle}
          onChange={setGiftCards}
        />
      )}
      {terms && <QuoteLines quote={terms} isExchange={isExchange} />}
      {terms && isExchange && (
        <p className="soft">{t`Your old tickets stay valid until you confirm. Then their codes stop working.`}</p>
      )}
      {terms
        ? card.form
        : quoted.error &&
          orders.length + giftCards.length > 1 && (
            <p className="soft">{t`Remove what was refused, and you can pay for the rest.`}</p>
          )}
      {children}
    </div>
  );
  return frame ? frame(payment, pending ? null : error) : payment;
}
