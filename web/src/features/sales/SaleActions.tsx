// Refunds a sale's tickets or an amount, or voids tickets without a refund.
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { CommandForm } from '@/components/CommandForm';
import { ErrorNotice, Notice } from '@/components/Notice';
import { announce } from '@/lib/announce';
import { money, serial } from '@/lib/format';
import { keys } from '@/lib/keys';
import { payoutTexts } from '@/lib/payoutTexts';
import { readPrice, signOf } from '@/lib/price';
import type { Sale } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import { type RefundRequest, refundSale, voidTickets } from './api';
import { endsAllTickets, isDisputed, isNotCovered, isValid, type Item, refundOf, unrefundedTickets } from './refundable';
import css from './sales.module.css';

interface Props {
  sale: Sale;
  operatorToken?: string;
}

type Action = 'tickets' | 'amount' | 'void';

// These buttons only open and close the forms, so a double click changes nothing.
export function SaleActions(props: Props): ReactNode {
  const { sale } = props;
  const { decimals } = useCurrency();
  const [open, setOpen] = useState<Action>();
  const tickets = unrefundedTickets(sale);
  const hasRefund = refundOf(sale, tickets, decimals) > 0 || tickets.some((item) => isValid(item) && item.price === 0);
  const toggle = (action: Action, label: string): ReactNode => (
    <Button aria-expanded={open === action} onClick={() => setOpen(open === action ? undefined : action)}>
      {label}
    </Button>
  );
  const words = payoutTexts.refund;
  const [forTickets, forAmount, forVoid] = [
    !isDisputed(sale) && hasRefund && toggle('tickets', open === 'tickets' ? words.close : tickets.length > 0 ? words.open : words.again),
    !isDisputed(sale) && (sale.refundable ?? 0) > 0 && toggle('amount', payoutTexts.amount.open),
    tickets.some(isValid) && toggle('void', payoutTexts.void.open),
  ];
  if (!forTickets && !forAmount && !forVoid) return null;
  return (
    <>
      <div className={css.actions}>
        {forTickets}
        {forAmount}
        {forVoid}
      </div>
      {open === 'tickets' && <TicketRefund {...props} />}
      {open === 'amount' && <AmountRefund {...props} />}
      {open === 'void' && <Voiding {...props} />}
      {props.operatorToken && sale.payout && (open === 'tickets' || open === 'amount') && <p className={css.meta}>{words.advanced}</p>}
    </>
  );
}

function useRefund({ sale, operatorToken }: Props): (request: RefundRequest) => Promise<void> {
  const client = useQueryClient();
  return async (request) => {
    try {
      const refund = await refundSale(sale, request, operatorToken);
      announce(isNotCovered(refund) ? payoutTexts.refund.notCovered.ownTitle : payoutTexts.refund.requested);
    } finally {
      await client.invalidateQueries({ queryKey: keys.orders });
    }
  };
}

/** Lets the user choose among several tickets. At first the valid ones are chosen, or all if none is valid. */
function useTicketChoice(tickets: Item[]): { chosen: Item[]; choice: ReactNode } {
  const currency = useCurrency();
  const [ids, setIds] = useState(() => (tickets.some(isValid) ? tickets.filter(isValid) : tickets).map(({ ticketId }) => ticketId));
  const choice = tickets.length > 1 && (
    <div>
      {tickets.map(({ ticketId, title, price, voidReason }) => (
        <label key={ticketId} className={css.choice}>
          <input type="checkbox" checked={ids.includes(ticketId)} onChange={({ target }) => setIds(target.checked ? [...ids, ticketId] : ids.filter((id) => id !== ticketId))} />
          <span dir="auto">{[title, money(price, currency), payoutTexts.number(serial(ticketId)), voidReason && payoutTexts.refund.voided].filter(Boolean).join(' · ')}</span>
        </label>
      ))}
    </div>
  );
  return { chosen: tickets.filter(({ ticketId }) => ids.includes(ticketId)), choice };
}

function TicketRefund(props: Props): ReactNode {
  const { sale } = props;
  const words = payoutTexts.refund;
  const currency = useCurrency();
  const tickets = unrefundedTickets(sale);
  const { chosen, choice } = useTicketChoice(tickets);
  const [relist, setRelist] = useState(sale.showId !== undefined);
  const refund = useMutation({ mutationFn: useRefund(props) });
  const isPartial = chosen.length < tickets.length;
  const amount = refundOf(sale, chosen, currency.decimals);
  const takesTicket = tickets.some(isValid);
  const endsOthers = tickets.some((item) => isValid(item) && !chosen.includes(item)) && endsAllTickets(sale, amount, currency.decimals);
  const submit = (): void => refund.mutate({ relist, ticketIds: isPartial ? chosen.map(({ ticketId }) => ticketId) : undefined });
  return (
    <>
      {choice}
      <div className={css.actions}>
        {takesTicket && !sale.operatorRefunds && (
          <label className={css.choice}>
            <input type="checkbox" checked={relist} onChange={(event) => setRelist(event.target.checked)} />
            <span>{words.relist}</span>
          </label>
        )}
        <Button look="danger" disabled={isPartial && chosen.length === 0} busy={refund.isPending} onClick={submit}>
          {amount === 0 && chosen.length > 0 ? words.confirmFree : words.confirm(money(amount, currency))}
        </Button>
      </div>
      {endsOthers && <Notice tone="wait">{words.endsAll}</Notice>}
      {takesTicket && !endsOthers && <p className={css.meta}>{sale.operatorRefunds ? words.undoesResale : words.warning}</p>}
      <ErrorNotice outcome error={refund.error} />
    </>
  );
}

function AmountRefund(props: Props): ReactNode {
  const words = payoutTexts.amount;
  const currency = useCurrency();
  const refund = useRefund(props);
  const most = props.sale.refundable ?? 0;
  const amountOf = (text = ''): number => Number(readPrice(text, currency));
  const check = (text: string): string | undefined => (amountOf(text) > 0 && amountOf(text) <= most ? undefined : words.invalid(money(most, currency)));
  return (
    <div className={css.narrow}>
      <CommandForm
        label={words.submit}
        look="danger"
        fields={[{ name: 'amount', label: words.label, hint: words.hint(money(most, currency)), affix: signOf(currency), inputMode: 'decimal', autoComplete: 'off', check }]}
        confirm={({ amount }) => words.confirm(money(amountOf(amount), currency), amountOf(amount) === most)}
        run={({ amount }) => refund({ amount: amountOf(amount) })}
      />
    </div>
  );
}

function Voiding({ sale, operatorToken }: Props): ReactNode {
  const words = payoutTexts.void;
  const client = useQueryClient();
  const { chosen, choice } = useTicketChoice(unrefundedTickets(sale).filter(isValid));
  const ids = chosen.map(({ ticketId }) => ticketId);
  async function run({ reason = '' }: Record<string, string>): Promise<void> {
    try {
      const { items } = await voidTickets(sale, ids, reason.trim(), operatorToken);
      announce(items.every(({ ticketId, voidReason }) => !ids.includes(ticketId) || voidReason) ? words.done(ids.length) : words.unchanged);
    } finally {
      await client.invalidateQueries({ queryKey: keys.orders });
    }
  }
  const reason = { name: 'reason', label: words.reason, hint: words.reasonHint, autoComplete: 'off', check: (text: string) => (text.trim() ? undefined : words.noReason) };
  return (
    <>
      {choice}
      <div className={css.narrow}>{ids.length > 0 && <CommandForm label={words.submit} look="danger" fields={[reason]} confirm={words.confirm(ids.length)} run={run} />}</div>
    </>
  );
}
