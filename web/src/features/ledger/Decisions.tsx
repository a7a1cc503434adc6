// What the operator can decide about one payment or its whole show. Each decision needs a reason and a confirmation.
import { useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { type CommandField, CommandForm } from '@/components/CommandForm';
import { money } from '@/lib/format';
import { keys } from '@/lib/keys';
import type { LedgerPayment } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import { decide, type Decision } from './api';
import css from './ledger.module.css';
import { words as all } from './texts';

const words = all.decision;
const reason_field: CommandField = { name: 'reason', label: words.reason, hint: words.reasonHint, autoComplete: 'off', check: (text) => (text.trim() ? undefined : words.noReason) };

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
          <Button key={decision} aria-expanded={open === decision} aria-label={words.openFor(words[decision].open, props.payment.orderId)} onClick={() => setOpen(open === decision ? undefined : decision)}>
            {words[decision].open}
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
  const { submit, one, all: forShow, consequence, yes, done } = words[decision];
  async function run({ reason = '' }: Record<string, string>): Promise<void> {
    try {
      const { count, skipped } = await decide({ decision, payment, isForShow, reason: reason.trim() }, token);
      onDone(skipped.length > 0 ? `${done(count)} ${words.record.skipped(skipped)}` : done(count));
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
          <span>{words.wholeShow}</span>
        </label>
      )}
      <CommandForm label={submit} look="danger" fields={[reason_field]} confirm={{ question, consequence, yes, no: words.no }} run={run} />
    </div>
  );
}
