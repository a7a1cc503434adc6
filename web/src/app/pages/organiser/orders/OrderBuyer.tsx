// An order's buyer, and what staff can change about the contact.
import { t } from '@lingui/core/macro';
import { useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { AddressCorrection } from '@/components/AddressCorrection';
import { CommandForm } from '@/components/CommandForm';
import { Disclosure } from '@/components/Disclosure';
import { Notice } from '@/components/Notice';
import type { Contact } from '@/features/boxOffice/ContactFields';
import {
  CorrectContact,
  EraseContact,
  voidsPrintedTickets,
} from '@/features/boxOffice/ContactForms';
import { isValid } from '@/features/sales/refundable';
import { contactFacts, Facts } from '@/features/sales/SaleFacts';
import { command } from '@/lib/api';
import { once } from '@/lib/intent';
import { keys } from '@/lib/keys';
import type { Sale } from '@/lib/schema';
import { useShop } from '@/lib/shop';
import type { Desk, Found } from './desk';

interface Props {
  desk: Desk;
  sale: Sale;
  buyer: Found['buyer'];
  isAtCounter: boolean;
}

export function OrderBuyer({ desk, sale, buyer, isAtCounter }: Props): ReactNode {
  const { sendsMail } = useShop();
  const [mustReprint, setMustReprint] = useState(false);
  const hasContact = Object.values(sale.contact ?? {}).some(Boolean);
  const facts = contactFacts({
    ...sale.contact,
    email: buyer.email || (sale.contact?.email ?? ''),
  });
  const closing =
    (close: () => void) =>
    (contact: Contact): void => {
      if (voidsPrintedTickets(sale, contact)) setMustReprint(true);
      close();
    };
  const corrects = isAtCounter && (sale.boxOffice ?? sale.payLater) !== undefined;
  // Of an order that was bought online, staff can correct only a guest's e-mail address.
  const redirects =
    sendsMail &&
    (desk.operator
      ? (sale.guest ?? sale.boxOffice) !== undefined
      : isAtCounter && sale.guest === true);
  return (
    <>
      {facts.some(([, value]) => value) ? (
        <Facts facts={facts} />
      ) : (
        <p className="soft">{t`No name`}</p>
      )}
      {mustReprint && sale.items.some(isValid) && (
        <Notice
          tone="wait"
          outcome
        >{t`The e-mail address has changed, so the printed tickets are no longer valid. Print them again.`}</Notice>
      )}
      <Disclosure
        items={[
          (corrects || redirects) && {
            label: t`Correct the contact…`,
            form: (close) =>
              corrects ? (
                <CorrectContact sale={sale} onDone={closing(close)} />
              ) : (
                <Redirection desk={desk} orderId={sale.orderId} />
              ),
          },
          corrects &&
            hasContact && {
              label: t`Erase the contact…`,
              form: (close) => <EraseContact sale={sale} onDone={closing(close)} />,
            },
          desk.operator !== undefined &&
            hasContact && {
              label: t`Erase the contact…`,
              form: () => <OperatorsErasure desk={desk} orderId={sale.orderId} />,
            },
        ]}
      />
    </>
  );
}

function Redirection({ desk: { operator }, orderId }: { desk: Desk; orderId: string }): ReactNode {
  const client = useQueryClient();
  const run = async (email: string): Promise<void> => {
    const by = operator ? { bearer: operator.token, actsFor: null } : {};
    await once(
      `address:${orderId}`,
      `/api/orders/${orderId}/address`,
      { email, reason: operator?.reason },
      by,
    );
    await client.invalidateQueries({ queryKey: keys.orders });
  };
  return <AddressCorrection run={run} />;
}

function OperatorsErasure({ desk, orderId }: { desk: Desk; orderId: string }): ReactNode {
  const client = useQueryClient();
  const confirm = {
    question: t`Erase the buyer’s name and addresses?`,
    consequence: t`The tickets and the link stay valid, and invoices are kept. A guest gets no more mail. This cannot be undone.`,
    yes: t`Yes, erase`,
    no: t`Do not erase`,
  };
  const erase = async (): Promise<void> => {
    await command('DELETE', `/api/orders/${orderId}/contact`, {
      ...desk.options,
      body: { reason: desk.operator?.reason },
    });
    await client.invalidateQueries({ queryKey: keys.orders });
  };
  return (
    <CommandForm
      label={t`Erase the buyer’s details`}
      look="danger"
      fields={[]}
      confirm={confirm}
      run={erase}
    />
  );
}
