// The buyer's address for the invoice.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, type Ref, useImperativeHandle, useState } from 'react';
import { type Address, address_fields, AddressFields } from '@/components/AddressFields';
import { Button } from '@/components/Button';
import controls from '@/components/controls.module.css';
import { Form } from '@/components/Form';
import { ErrorNotice } from '@/components/Notice';
import { command } from '@/lib/api';
import { guestToken } from '@/lib/guest';
import { newKey } from '@/lib/intent';
import { keys } from '@/lib/keys';
import type { Order, Sale } from '@/lib/schema';
import css from './OrderView.module.css';
import { useSale } from './useSale';

export interface Billing {
  /** Saves what was typed since the last save. It fails if the address is refused, and the form says why. */
  saveTyped: () => Promise<unknown>;
}

/** The orders with the IDs in `others` get the same address. */
export function BillingAddress({ order, others = [], ref }: { order: Order; others?: string[]; ref?: Ref<Billing> }): ReactNode {
  const client = useQueryClient();
  const sale = useSale(order);
  const [typed, setTyped] = useState<Address>();
  const [isToggledOpen, setOpen] = useState<boolean>();
  const save = useMutation({
    mutationFn: async (body: Address) => {
      for (const id of [order.id, ...others]) await command<Sale>('PUT', `/api/orders/${id}/contact`, { body, idempotencyKey: newKey(), bearer: guestToken(id) });
      // It changes the order's version, which a payment's key and a cancellation rely on.
      await client.invalidateQueries({ queryKey: keys.order(order.id), exact: true });
    },
    onError: () => setOpen(true),
  });
  const isSaved = save.isSuccess && save.variables === typed;
  useImperativeHandle(ref, () => ({ saveTyped: async () => typed && !isSaved && save.mutateAsync(typed) }));
  // A save replaces all fields, so they are not offered before their values are known.
  if (!sale) return null;

  const { name = '', address = '', country, taxId = '' } = typed ?? sale.contact ?? {};
  const shown = { name, address, country, taxId };
  const isPaid = order.status === 'complete';
  const title = sale.needsAddress ? t`Billing address` : isPaid ? t`Change the billing address` : t`Billing address (optional)`;
  const submit = (): void => {
    setTyped(shown);
    save.mutate(shown);
  };
  return (
    <details className={css.billing} open={isToggledOpen ?? sale.needsAddress ?? (!isPaid && !sale.invoices && Boolean(name || address || taxId))} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{title}</summary>
      <Form label={title} error={save.error} onSubmit={submit}>
        {sale.needsAddress && <p>{t`The invoice for this amount needs your name and address.`}</p>}
        <p className="soft">{sale.invoices ? t`If you change the address, you get a credit note and a new invoice.` : t`It is saved when you pay.`}</p>
        <AddressFields value={shown} error={save.error} onChange={setTyped} />
        <ErrorNotice error={save.error} fields={[...address_fields]} />
        <div className={controls.actions}>
          <Button type="submit" busy={save.isPending}>
            {t`Save the address`}
          </Button>
          <p role="status">{isSaved && t`Saved.`}</p>
        </div>
      </Form>
    </details>
  );
}
