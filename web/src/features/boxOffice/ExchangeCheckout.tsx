// Reserves the chosen tickets in exchange for others. Their order then takes the difference.
import { plural, t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Button } from '@/components/Button';
import { ErrorNotice } from '@/components/Notice';
import css from '@/components/office.module.css';
import { money } from '@/lib/format';
import { once } from '@/lib/intent';
import { keys } from '@/lib/keys';
import type { Sale, Schemas } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import type { Selection } from './Checkout';
import { CodeForm } from './CodeForm';
import { atCodeField, requireApplied, type TypedCode } from './useCode';

interface Props {
  showId: string;
  selection: Selection;
  code: TypedCode;
  exchange: Schemas['Exchange'];
  onReserved: (sale: Sale) => void;
}

export function ExchangeCheckout({
  showId,
  selection,
  code,
  exchange,
  onReserved,
}: Props): ReactNode {
  const client = useQueryClient();
  const currency = useCurrency();
  const { items, extras, count, total } = selection;
  const reserve = useMutation<Sale, unknown>({
    mutationFn: async () => {
      requireApplied(code);
      const body = {
        showId,
        items,
        extras,
        exchange,
        payment: 'basket',
        code: code.text.trim() || undefined,
      };
      try {
        return await once<Sale>(`counter:${showId}`, '/api/box-office/sales', body);
      } catch (error) {
        throw atCodeField(error);
      }
    },
    onSettled: () => void client.invalidateQueries({ queryKey: keys.show(showId) }),
  });
  return (
    <div className={css.card}>
      <CodeForm
        code={code}
        saleError={reserve.error}
        onChange={() => reserve.isError && reserve.reset()}
      />
      <p role="status" className={css.total}>
        <span>{t`Total for ${plural(count, { one: '# ticket', other: '# tickets' })}`}</span>{' '}
        <strong>{money(total, currency)}</strong>
      </p>
      <ErrorNotice error={reserve.error} fields={['code']} />
      <Button
        look="primary"
        disabled={count === 0 || exchange.ticketIds.length === 0}
        busy={reserve.isPending}
        onClick={() => reserve.mutate(undefined, { onSuccess: onReserved })}
      >{t`Continue to the difference`}</Button>
    </div>
  );
}
