// The buyer's address for the invoice of an unpaid order.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, type Ref, useImperativeHandle, useState } from 'react';
import { Button } from '@/components/Button';
import controls from '@/components/controls.module.css';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice, fieldErrors } from '@/components/Notice';
import { TextArea } from '@/components/TextArea';
import { command } from '@/lib/api';
import { newKey } from '@/lib/intent';
import { keys } from '@/lib/keys';
import type { Order, Sale } from '@/lib/schema';
import css from './OrderView.module.css';
import { useSale } from './useSale';

export interface Billing {
  /** Saves what was typed since the last save. It fails if the address is refused, and the form says why. */
  saveTyped: () => Promise<unknown>;
}

const field_names = ['name', 'address', 'taxId'] as const;
type Address = Record<(typeof field_names)[number], string>;

export function BillingAddress({ order, ref }: { order: Order; ref: Ref<Billing> }): ReactNode {
  const client = useQueryClient();
  const sale = useSale(order);
  const [typed, setTyped] = useState<Address>();
  const [isToggledOpen, setOpen] = useState<boolean>();
  const save = useMutation({
    mutationFn: async (body: Address) => {
      await command<Sale>('PUT', `/api/orders/${order.id}/contact`, { body, idempotencyKey: newKey() });
      // It changes the order's version, which a payment's key and a cancellation rely on.
      await client.invalidateQueries({ queryKey: keys.order(order.id), exact: true });
    },
    onError: () => setOpen(true),
  });
  const isSaved = save.isSuccess && save.variables === typed;
  useImperativeHandle(ref, () => ({ saveTyped: async () => typed && !isSaved && save.mutateAsync(typed) }));
  // A save replaces all fields, so they are not offered before their values are known.
  if (!sale) return null;

  const { name = '', address = '', taxId = '' } = typed ?? sale.contact ?? {};
  const shown = { name, address, taxId };
  const change = (changed: Partial<Address>): void => setTyped({ ...shown, ...changed });
  const submit = (): void => {
    setTyped(shown);
    save.mutate(shown);
  };
  return (
    <details className={css.billing} open={isToggledOpen ?? Boolean(name || address || taxId)} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{t`Billing address (optional)`}</summary>
      <Form label={t`Billing address (optional)`} error={save.error} onSubmit={submit}>
        <p className="soft">{t`It is saved when you pay. The invoice cannot be changed afterwards.`}</p>
        <Field label={t`Name or company`} autoComplete="billing name" dir="auto" value={name} errors={fieldErrors(save.error, 'name')} onChange={(event) => change({ name: event.target.value })} />
        <TextArea label={t`Address`} value={address} errors={fieldErrors(save.error, 'address')} onChange={(event) => change({ address: event.target.value })} />
        <Field label={t`Tax number`} autoComplete="off" value={taxId} errors={fieldErrors(save.error, 'taxId')} onChange={(event) => change({ taxId: event.target.value })} />
        <ErrorNotice error={save.error} fields={[...field_names]} />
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
