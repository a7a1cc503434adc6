// Sells a gift card at the counter.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { binder } from '@/components/bind';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice } from '@/components/Notice';
import css from '@/components/office.module.css';
import { RadioGroup } from '@/components/RadioGroup';
import { money } from '@/lib/format';
import { once } from '@/lib/intent';
import { keys } from '@/lib/keys';
import { paymentNames } from '@/lib/office';
import { readPrice, signOf, tidyPrice } from '@/lib/price';
import { useSeller } from '@/lib/seller';
import { useCurrency } from '@/lib/session';

export function GiftCardForm({ onSold }: { onSold: (orderId: string) => void }): ReactNode {
  const client = useQueryClient();
  const currency = useCurrency();
  const seller = useSeller();
  const [texts, setTexts] = useState({ amount: '', name: '', email: '' });
  const [payment, setPayment] = useState<'cash' | 'terminal'>('cash');
  const sell = useMutation({
    mutationFn: () =>
      once<{ orderId: string }>('counter-gift-card', `/api/sellers/${seller.id}/gift-cards`, {
        ...texts,
        amount: tidyPrice(texts.amount, currency),
        payment,
      }),
    onSettled: () => void client.invalidateQueries({ queryKey: keys.orders }),
  });
  const bind = binder(texts, setTexts, sell.error);
  const amount = Number(readPrice(texts.amount, currency));
  const { cash, terminal } = paymentNames();
  return (
    <div className={css.counter} data-seated="false">
      <div className={css.card}>
        {/* It has no submit button, so that Enter in a field sells nothing. */}
        <Form label={t`Gift card`} error={sell.error} onSubmit={() => undefined}>
          <Field
            label={t`Amount`}
            affix={signOf(currency)}
            inputMode="decimal"
            {...bind('amount')}
          />
          <RadioGroup
            legend={t`Payment`}
            names={{ cash, terminal }}
            value={payment}
            onChange={setPayment}
          />
          <Field label={t`Name`} hint={t`Optional.`} dir="auto" {...bind('name')} />
          <Field
            label={t`E-mail`}
            hint={t`Optional. The card also goes to this address.`}
            inputMode="email"
            {...bind('email')}
          />
          <ErrorNotice error={sell.error} fields={Object.keys(texts)} />
          <Button
            look="primary"
            busy={sell.isPending}
            onClick={() => sell.mutate(undefined, { onSuccess: ({ orderId }) => onSold(orderId) })}
          >
            {amount > 0
              ? t`Sell a gift card for ${{ amount: money(amount, currency) }}`
              : t`Sell a gift card`}
          </Button>
        </Form>
      </div>
    </div>
  );
}
