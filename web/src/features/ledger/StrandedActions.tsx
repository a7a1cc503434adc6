// What the operator can do about a ticket that came back to a closed account.
import { useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { CommandForm } from '@/components/CommandForm';
import { Disclosure } from '@/components/Disclosure';
import { keys } from '@/lib/keys';
import type { StrandedTicket } from '@/lib/schema';
import { decide, refundStranded } from './api';
import { reason_field } from './Decisions';

const no = 'Leave it as it is';
const refunding = { question: 'Refund this ticket?', consequence: 'The ticket becomes void, and its price goes back to the card that paid for the order. This cannot be undone.', yes: 'Yes, refund it', no };
const accepting = { question: 'Does the holder have this ticket after all?', consequence: 'All tickets of the order leave this list without a refund, and a review of the order ends too. No payment is recorded, so a cancellation of the show still refunds them. This cannot be undone.', yes: 'Yes, end the claim', no };

export function StrandedActions({ ticket, token, onDone }: { ticket: StrandedTicket; token: string; onDone: (result: string) => void }): ReactNode {
  const client = useQueryClient();
  async function finish(work: Promise<unknown>, result: string, close: () => void): Promise<void> {
    try {
      await work;
      close();
      onDone(result);
    } finally {
      void client.invalidateQueries({ queryKey: keys.orders });
    }
  }
  const refund = (close: () => void): ReactNode => <CommandForm label="Refund the ticket" look="danger" fields={[]} confirm={refunding} run={() => finish(refundStranded(ticket, token), 'The refund has been requested.', close)} />;
  const accept = (close: () => void): ReactNode => (
    <CommandForm
      label="End the claim"
      look="danger"
      fields={[reason_field]}
      confirm={accepting}
      run={({ reason = '' }) => finish(decide({ decision: 'accept', payment: ticket, isForShow: false, reason: reason.trim() }, token), 'The claim has ended.', close)}
    />
  );
  return <Disclosure about={`Ticket ${ticket.ticketId}`} items={[{ label: 'Refund…', form: refund }, { label: 'The holder has it…', form: accept }]} />;
}
