// What a seller can do with a listing besides editing it: withdraw it, end a buyer's hold, and cap its resale price.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice, fieldErrors, Notice } from '@/components/Notice';
import { announce } from '@/lib/announce';
import { command } from '@/lib/api';
import { keys } from '@/lib/keys';
import { inField, tidyPrice } from '@/lib/price';
import type { Ticket } from '@/lib/schema';
import { useSeller } from '@/lib/seller';
import { useCurrency } from '@/lib/session';
import css from './listing.module.css';

const actionWords = () => ({
  withdraw: { open: t`Withdraw`, about: t`Nobody can buy it afterwards. This cannot be undone.`, submit: t`Withdraw the listing`, done: t`The listing is withdrawn.` },
  hold: { open: t`End the reservation`, about: t`The buyer’s unpaid order is cancelled, and the ticket goes back on sale.`, submit: t`Cancel the buyer’s order`, done: t`The reservation has ended.` },
  cap: { open: t`Resale cap`, about: t`Leave it empty for no cap. 0 forbids resale.`, submit: t`Save the cap`, done: t`The cap is saved.` },
});

type Action = 'withdraw' | 'hold' | 'cap';

export function SellerActions({ ticket, isHeld }: { ticket: Ticket; isHeld: boolean }): ReactNode {
  const [open, setOpen] = useState<Action | null>(null);
  const { may } = useSeller();
  if (ticket.status && ticket.status !== 'on_resale') return null;
  const possible: Action[] = isHeld ? ['hold', 'cap'] : ticket.orderId || ticket.status ? ['cap'] : ['withdraw', 'cap'];
  const actions = possible.filter((action) => may(action === 'hold' ? 'sales' : 'edit'));
  return (
    <>
      <p className={css.links}>
        {actions.map((action) => (
          <Button key={action} look="quiet" aria-expanded={open === action} aria-label={`${actionWords()[action].open}: ${ticket.title}`} onClick={() => setOpen(open === action ? null : action)}>
            {actionWords()[action].open}
          </Button>
        ))}
      </p>
      {open && <ActionForm key={open} ticket={ticket} action={open} close={() => setOpen(null)} />}
    </>
  );
}

function ActionForm({ ticket, action, close }: { ticket: Ticket; action: Action; close: () => void }): ReactNode {
  const client = useQueryClient();
  const currency = useCurrency();
  const { organisation } = useSeller();
  const [cap, setCap] = useState(inField(String(ticket.resaleCap ?? '')));
  const words = actionWords()[action];
  const path = `/api/tickets/${ticket.id}`;
  const [orderId] = useState(ticket.orderId); // the hold that the seller saw, not a later buyer's
  const requests = {
    withdraw: () => command<object | undefined>('DELETE', path, { organisation }),
    hold: () => command<undefined>('DELETE', `/api/orders/${orderId}/hold`, {}),
    cap: () => command<undefined>('PUT', `${path}/resale-cap`, { body: { price: tidyPrice(cap, currency) || null }, organisation }),
  };
  const { mutate, data: deferred, error, isPending } = useMutation({
    mutationFn: () => requests[action](),
    // Only a 202 has a body.
    onSuccess: (body) => {
      void client.invalidateQueries({ queryKey: keys.myTickets });
      if (body) return;
      announce(words.done);
      close();
    },
  });
  if (deferred) return <Notice tone="wait" outcome>{t`A buyer has reserved it. It is withdrawn when the reservation ends, unless they pay first.`}</Notice>;
  return (
    <Form label={words.open} error={error} onSubmit={() => mutate()}>
      <ErrorNotice error={error} fields={['price']} />
      {action === 'cap' ? (
        <Field label={t`Highest resale price`} hint={words.about} inputMode="decimal" value={cap} errors={fieldErrors(error, 'price')} onChange={(event) => setCap(event.target.value)} />
      ) : (
        <p>{words.about}</p>
      )}
      <Button type="submit" look={action === 'cap' ? 'primary' : 'danger'} busy={isPending}>
        {words.submit}
      </Button>
    </Form>
  );
}
