// Reserves the chosen places on every date of a season, for the basket at the counter.
import { plural, t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { binder } from '@/components/bind';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice } from '@/components/Notice';
import css from '@/components/office.module.css';
import { money } from '@/lib/format';
import { once } from '@/lib/intent';
import type { Sale, Schemas } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import { type SeasonDetails, seasons_key } from './api';

interface Props {
  season: SeasonDetails;
  items: NonNullable<Schemas['BoxOfficeSale']['items']>;
  count: number;
  total: number;
  /** The first order in the customer's basket, whose contact this one starts with. */
  inBasket: Sale | undefined;
  onAdded: (orderId: string) => void;
}

export function SeasonCheckout({
  season,
  items,
  count,
  total,
  inBasket,
  onAdded,
}: Props): ReactNode {
  const client = useQueryClient();
  const currency = useCurrency();
  const { name = '', email = '' } = inBasket?.contact ?? {};
  const [contact = { name, email }, setContact] = useState<{ name: string; email: string }>();
  const order = useMutation({
    mutationFn: () =>
      once<Schemas['SeasonOrder']>(
        `counter:${season.id}`,
        `/api/sellers/${season.sellerId}/seasons/${season.id}/orders`,
        { items, ...contact, payment: 'basket' },
      ),
    onSuccess: ({ orderId }) => onAdded(orderId),
    onSettled: () => void client.invalidateQueries({ queryKey: seasons_key }),
  });
  const bind = binder(contact, setContact, order.error);
  return (
    <div className={css.card}>
      <Form label={t`Season ticket holder`} error={order.error} onSubmit={() => order.mutate()}>
        <Field label={t`Name`} dir="auto" {...bind('name')} />
        <Field
          label={t`E-mail`}
          inputMode="email"
          hint={t`Optional. The tickets and next season’s renewal go to this address.`}
          {...bind('email')}
        />
        <p role="status" className={css.total}>
          <span>
            {plural(
              { count },
              { one: 'Total for # season ticket', other: 'Total for # season tickets' },
            )}
          </span>{' '}
          <strong>{money(total, currency)}</strong>
        </p>
        <ErrorNotice error={order.error} fields={Object.keys(contact)} />
        <Button
          type="submit"
          look="primary"
          disabled={count === 0}
          busy={order.isPending}
        >{t`Add to the basket`}</Button>
      </Form>
    </div>
  );
}
