// Corrects or erases the contact of a box office sale.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { CommandForm } from '@/components/CommandForm';
import { Form } from '@/components/Form';
import { ErrorNotice } from '@/components/Notice';
import css from '@/components/office.module.css';
import { announce } from '@/lib/announce';
import { command } from '@/lib/api';
import { newKey } from '@/lib/intent';
import { keys } from '@/lib/keys';
import type { Sale } from '@/lib/schema';
import { type Contact, contact_fields, ContactFields, no_contact } from './ContactFields';

interface Props {
  sale: Sale;
  onDone: (contact: Contact) => void;
}

/** The server gives the tickets new codes when one e-mail address replaces another. */
export function voidsPrintedTickets({ contact }: Sale, { email }: Contact): boolean {
  const [former, next] = [contact?.email ?? '', email].map((address) => address.trim().toLowerCase());
  return former !== '' && next !== '' && former !== next;
}

/** Without a contact, it erases the stored one. */
function useChange({ sale, onDone }: Props): (contact?: Contact) => Promise<void> {
  const client = useQueryClient();
  return async (contact) => {
    await command(contact ? 'PUT' : 'DELETE', `/api/orders/${sale.orderId}/contact`, { body: contact, idempotencyKey: newKey() });
    await client.invalidateQueries({ queryKey: keys.orders });
    announce(contact ? t`The contact is saved.` : t`The contact is erased.`);
    onDone(contact ?? no_contact);
  };
}

export function CorrectContact(props: Props): ReactNode {
  const [contact, setContact] = useState({ ...no_contact, ...props.sale.contact });
  const save = useMutation({ mutationFn: useChange(props) });
  return (
    <Form label={t`Contact`} error={save.error} onSubmit={() => save.mutate(contact)}>
      <ContactFields contact={contact} error={save.error} onChange={setContact} />
      <p className={css.small}>{t`If you correct the e-mail address, it gets the tickets with new codes, and printed ones stop being valid. Another postal address brings a credit note and a new invoice.`}</p>
      <ErrorNotice error={save.error} fields={contact_fields} />
      <Button type="submit" look="primary" busy={save.isPending}>
        {t`Save the contact`}
      </Button>
    </Form>
  );
}

export function EraseContact(props: Props): ReactNode {
  const change = useChange(props);
  const question = { question: t`Erase the name and addresses?`, consequence: t`The tickets stay valid, and invoices keep what they say. The buyer gets no more mail about this order.`, yes: t`Yes, erase`, no: t`Keep the contact` };
  return <CommandForm label={t`Erase the contact`} look="danger" fields={[]} confirm={question} run={() => change()} />;
}
