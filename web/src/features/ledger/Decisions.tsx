// What the operator can decide about one payment or its whole show. Each decision needs a reason and a confirmation.
import { useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { type CommandField, CommandForm } from '@/components/CommandForm';
import { formatCount, money } from '@/lib/format';
import { keys } from '@/lib/keys';
import type { LedgerPayment } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import { decide, type Decision } from './api';
import css from './ledger.module.css';

export const reason_field: CommandField = { name: 'reason', label: 'Reason', hint: 'It is kept permanently.', autoComplete: 'off', check: (text) => (text.trim() ? undefined : 'Enter the reason.') };

const orders = (count: number): string => (count === 1 ? '1 order' : `${formatCount(count)} orders`);
const final = 'This cannot be undone.';

const decisions = {
  pay: {
    open: 'Pay from the shop’s money…',
    submit: 'Pay',
    one: (amount: string): string => `Pay the buyer ${amount} now?`,
    all: 'Pay everything that this show’s buyers are owed?',
    consequence: `The shop advances what the payee’s money does not cover, and may never get it back. ${final}`,
    yes: 'Yes, pay',
    done: (count: number): string => `Payment was ordered for ${orders(count)}.`,
  },
  record: {
    open: 'Record as paid in another way…',
    submit: 'Record as paid',
    one: (amount: string): string => `Has the buyer received ${amount} in another way?`,
    all: 'Have all of this show’s buyers received what they are owed in another way? Leave out those with a dispute or a refund under way.',
    consequence: `The debt ends, and no refund is sent for it. ${final}`,
    yes: 'Yes, it was paid',
    done: (count: number): string => `Recorded as paid: ${orders(count)}.`,
  },
  accept: {
    open: 'End the review…',
    submit: 'End the review',
    one: (): string => 'End the review of this order?',
    all: 'End the review of all orders of this show?',
    consequence: `From then on the usual rules apply, so refunds may be sent and payouts made or taken back. What the order owes is refunded without a further step. ${final}`,
    yes: 'Yes, end it',
    done: (count: number): string => `The review has ended for ${orders(count)}.`,
  },
  release: {
    open: 'Release early…',
    submit: 'Release',
    one: (amount: string): string => `Release ${amount} now?`,
    all: 'Release the held proceeds of all orders of this show?',
    consequence: `It goes out with the next payout, unless it is disputed. A later refund then depends on the payee’s money. ${final}`,
    yes: 'Yes, release',
    done: (count: number): string => `Released: ${orders(count)}.`,
  },
};

interface Props {
  payment: LedgerPayment;
  amount: number;
  token: string;
  onDone: (result: string) => void;
}

export function Decisions({ offered, onDone, ...props }: Props & { offered: Decision[] }): ReactNode {
  const [open, setOpen] = useState<Decision>();
  const finish = (result: string): void => {
    setOpen(undefined);
    onDone(result);
  };
  return (
    <>
      <div className={css.actions}>
        {offered.map((decision) => (
          <Button key={decision} aria-expanded={open === decision} aria-label={`${decisions[decision].open} Order ${props.payment.orderId}`} onClick={() => setOpen(open === decision ? undefined : decision)}>
            {decisions[decision].open}
          </Button>
        ))}
      </div>
      {open && offered.includes(open) && <DecisionForm key={open} decision={open} onDone={finish} {...props} />}
    </>
  );
}

function DecisionForm({ decision, payment, amount, token, onDone }: Props & { decision: Decision }): ReactNode {
  const client = useQueryClient();
  const currency = useCurrency();
  const [isForShow, setForShow] = useState(false);
  const { submit, one, all: forShow, consequence, yes, done } = decisions[decision];
  async function run({ reason = '' }: Record<string, string>): Promise<void> {
    try {
      const { count, skipped } = await decide({ decision, payment, isForShow, reason: reason.trim() }, token);
      onDone(skipped.length > 0 ? `${done(count)} Not recorded, because of a dispute or a refund that is under way: ${skipped.join(', ')}. These buyers may still get the money on their card.` : done(count));
    } finally {
      void client.invalidateQueries({ queryKey: keys.orders });
    }
  }
  const question = isForShow ? forShow : one(money(amount, currency));
  return (
    <div className={css.narrow}>
      {payment.showId && (
        <label className={css.choice}>
          <input type="checkbox" checked={isForShow} onChange={({ target }) => setForShow(target.checked)} />
          <span>For all orders of this show</span>
        </label>
      )}
      <CommandForm label={submit} look="danger" fields={[reason_field]} confirm={{ question, consequence, yes, no: 'Leave it as it is' }} run={run} />
    </div>
  );
}
