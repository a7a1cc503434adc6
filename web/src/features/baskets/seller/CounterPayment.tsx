// What a basket costs, the gift cards that pay for it, and its one payment at the counter.
import { t } from '@lingui/core/macro';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Figures } from '@/components/Figures';
import { ErrorNotice, fieldErrors } from '@/components/Notice';
import css from '@/components/office.module.css';
import { RadioGroup } from '@/components/RadioGroup';
import { money } from '@/lib/format';
import { keys } from '@/lib/keys';
import { paymentNames } from '@/lib/office';
import type { Sale } from '@/lib/schema';
import { useSeller } from '@/lib/seller';
import { useConfig, useCurrency } from '@/lib/session';
import { type BasketPayment, payAtCounter, type Quote, quoteFor } from './api';
import { GiftCardCodes } from './GiftCardCodes';

interface Props {
  orderIds: string[];
  /** Shows one of the orders, with the reasons for which it cannot be paid. */
  lineOf?: (orderId: string, errors: string[]) => ReactNode;
  takesTransfer?: boolean;
  onPaid: (basket: Sale) => void;
}

export function CounterPayment({ orderIds, lineOf, takesTransfer, onPaid }: Props): ReactNode {
  const client = useQueryClient();
  const currency = useCurrency();
  const { organisation } = useSeller();
  const { connect } = useConfig();
  const [codes, setCodes] = useState<string[]>([]);
  const [payment, setPayment] = useState<BasketPayment>('cash');
  const contents = { orderIds, codes };
  const quoted = useQuery({
    queryKey: [...keys.orders, 'counter quote', contents, organisation],
    queryFn: () => quoteFor(contents, organisation),
    gcTime: 0,
  });
  const quote = quoted.data;
  const pay = useMutation({
    mutationFn: (sent: { contents: typeof contents; due: number }) =>
      payAtCounter(sent.contents, payment, sent.due, organisation),
    onSuccess: onPaid,
    onSettled: () => void client.invalidateQueries({ queryKey: keys.orders }),
  });
  // An error names a part by its position, so it is only good for the contents that were sent.
  const isSent = JSON.stringify(pay.variables?.contents) === JSON.stringify(contents);
  const error = (isSent ? pay.error : null) ?? quoted.failureReason;
  const orderFields = lineOf ? orderIds.map((_, i) => `orders[${i}]`) : [];
  const { cash, terminal, transfer } = paymentNames();
  return (
    <>
      {lineOf && (
        <ul className={css.stack}>
          {orderIds.map((id, i) => (
            <li key={id}>{lineOf(id, fieldErrors(error, `orders[${i}]`))}</li>
          ))}
        </ul>
      )}
      {!connect && (
        <GiftCardCodes contents={contents} quote={quote} error={error} onChange={setCodes} />
      )}
      {quote && <Amounts quote={quote} />}
      {quote?.due !== 0 && (
        <RadioGroup
          legend={t`Payment`}
          names={{ cash, terminal, ...(takesTransfer ? { transfer } : {}) }}
          value={payment}
          onChange={setPayment}
        />
      )}
      <ErrorNotice
        error={error}
        fields={[...orderFields, ...codes.map((_, i) => `giftCards[${i}]`)]}
      />
      <Button
        look="primary"
        disabled={!quote}
        busy={pay.isPending}
        onClick={() => quote && pay.mutate({ contents, due: quote.due })}
      >
        {!quote
          ? t`Take the payment`
          : quote.due > 0
            ? t`Take ${{ amount: money(quote.due, currency) }}`
            : t`Issue the tickets`}
      </Button>
    </>
  );
}

function Amounts({
  quote: { total, credit, fee, giftCards, due, excess },
}: {
  quote: Quote;
}): ReactNode {
  const currency = useCurrency();
  const steps = (
    [
      [t`Old tickets`, -(credit + fee)],
      [t`Exchange fee`, fee],
      [t`Gift cards`, -giftCards.reduce((sum, { amount }) => sum + amount, 0)],
    ] as const
  ).filter(([, amount]) => amount !== 0);
  return (
    <>
      {steps.length > 0 && <Figures figures={[[t`Tickets`, total], ...steps]} />}
      <p role="status" className={css.total}>
        <span>{excess > 0 ? t`Goes back to the buyer` : t`To pay`}</span>{' '}
        <strong>{money(excess > 0 ? excess : due, currency)}</strong>
      </p>
    </>
  );
}
