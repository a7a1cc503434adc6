// Refunds a sale's tickets or an amount, voids tickets without a refund, or puts void ones back on sale.
import { plural, t } from '@lingui/core/macro';
import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { CommandForm, type Question } from '@/components/CommandForm';
import { Field } from '@/components/Field';
import { ErrorNotice, Notice } from '@/components/Notice';
import { announce } from '@/lib/announce';
import { money } from '@/lib/format';
import { readPrice, signOf } from '@/lib/price';
import type { Sale } from '@/lib/schema';
import { useSeller } from '@/lib/seller';
import { useCurrency } from '@/lib/session';
import { type RefundRequest, refundSale, relistTickets, voidTickets } from './api';
import { endsAllTickets, isDisputed, isNotCovered, isValid, type Item, refundOf, unrefundedTickets } from './refundable';
import css from './sales.module.css';
import { useSaleCommand } from './useSaleCommand';
import { useTicketChoice } from './useTicketChoice';

interface Props {
  sale: Sale;
  operatorToken?: string;
}

type Action = 'tickets' | 'amount' | 'void' | 'relist';

const voidOnes = (sale: Sale): Item[] => (sale.operatorRefunds || sale.showCancelled ? [] : sale.items.filter(({ status }) => status === 'void'));

// These buttons only open and close the forms, so a double click changes nothing.
export function SaleActions(props: Props): ReactNode {
  const { sale } = props;
  const { decimals } = useCurrency();
  const mayVoid = useSeller().may('manage') || props.operatorToken !== undefined;
  const [open, setOpen] = useState<Action>();
  const tickets = unrefundedTickets(sale);
  const hasRefund = refundOf(sale, tickets, decimals) > 0 || tickets.some((item) => isValid(item) && item.price === 0);
  const toggle = (action: Action, label: string): ReactNode => (
    <Button aria-expanded={open === action} onClick={() => setOpen(open === action ? undefined : action)}>
      {label}
    </Button>
  );
  const [forTickets, forAmount, forVoid, forRelist] = [
    !isDisputed(sale) && hasRefund && toggle('tickets', open === 'tickets' ? t`Do not refund` : tickets.length > 0 ? t`Refund…` : t`Refund again…`),
    !isDisputed(sale) && (sale.refundable ?? 0) > 0 && toggle('amount', t`Refund an amount…`),
    mayVoid && tickets.some(isValid) && toggle('void', t`Void without a refund…`),
    mayVoid && voidOnes(sale).length > 0 && toggle('relist', t`Put back on sale…`),
  ];
  if (!forTickets && !forAmount && !forVoid && !forRelist) return null;
  return (
    <>
      <div className={css.actions}>
        {forTickets}
        {forAmount}
        {forVoid}
        {forRelist}
      </div>
      {open === 'tickets' && <TicketRefund {...props} />}
      {open === 'amount' && <RefundSource {...props} />}
      {open === 'amount' && <AmountRefund {...props} />}
      {open === 'void' && <Voiding {...props} />}
      {open === 'relist' && <Relisting {...props} />}
    </>
  );
}

/** Where the money of a refund comes from, if that is not the seller's share at the gateway. */
export function RefundSource({ sale, operatorToken }: Props): ReactNode {
  if (sale.basketId) return <p className={css.meta}>{t`The money goes back the way it came, and to gift cards first. What the box office took is then shown as owed.`}</p>;
  if (sale.boxOffice && sale.total > 0) return <Notice tone="wait">{t`Pay the money back at the counter. The shop only records the refund, and sends no money.`}</Notice>;
  return operatorToken && sale.payout && <p className={css.meta}>{t`If the seller’s money does not cover it, the shop pays and the seller owes it.`}</p>;
}

function useRefund({ sale, operatorToken }: Props): (request: RefundRequest) => Promise<void> {
  const command = useSaleCommand();
  return (request) =>
    command(async () => {
      const refund = await refundSale(sale, request, operatorToken);
      announce(isNotCovered(refund) ? t`The refund was not made: your money does not cover it` : sale.boxOffice ? t`The refund is recorded.` : t`The refund has been requested.`);
    });
}

/** With `only`, it offers no choice of tickets. */
export function TicketRefund({ only, onDone, ...props }: Props & { only?: Item; onDone?: () => void }): ReactNode {
  const { sale } = props;
  const currency = useCurrency();
  const tickets = unrefundedTickets(sale);
  const { chosen, choice } = useTicketChoice(only ? [only] : tickets);
  const [relist, setRelist] = useState(sale.showId !== undefined);
  const refund = useMutation({ mutationFn: useRefund(props), onSuccess: onDone });
  const isPartial = chosen.length < tickets.length;
  const [keptText, setKept] = useState('');
  const whole = refundOf(sale, chosen, currency.decimals);
  const mayKeep = whole > 0 && sale.owed === 0 && !sale.operatorRefunds && chosen.length > 0;
  const kept = mayKeep && keptText.trim() ? Number(readPrice(keptText, currency) ?? NaN) : 0;
  const isKeptWrong = kept !== 0 && !(kept > 0 && kept < whole);
  const amount = isKeptWrong ? whole : Number((whole - kept).toFixed(currency.decimals));
  const takesTicket = tickets.some(isValid);
  const endsOthers = tickets.some((item) => isValid(item) && !chosen.includes(item)) && endsAllTickets(sale, amount, currency.decimals);
  const submit = (): void => refund.mutate({ relist, ticketIds: isPartial || kept > 0 ? chosen.map(({ ticketId }) => ticketId) : undefined, amount: kept > 0 ? amount : undefined });
  return (
    <>
      <RefundSource {...props} />
      {choice}
      {mayKeep && (
        <div className={css.narrow}>
          <Field label={t`Fee to keep`} hint={t`Optional. For the chosen tickets together.`} affix={signOf(currency)} inputMode="decimal" autoComplete="off" value={keptText} errors={isKeptWrong ? [t`Enter an amount of less than ${{ most: money(whole, currency) }}.`] : []} onChange={({ target }) => setKept(target.value)} />
        </div>
      )}
      <div className={css.actions}>
        {takesTicket && !sale.operatorRefunds && (
          <label className={css.choice}>
            <input type="checkbox" checked={relist} onChange={(event) => setRelist(event.target.checked)} />
            <span>{t`Put the ticket back on sale`}</span>
          </label>
        )}
        <Button look="danger" disabled={isKeptWrong || (isPartial && chosen.length === 0)} busy={refund.isPending} onClick={submit}>
          {amount === 0 && chosen.length > 0 ? t`Take back, with nothing to refund` : t`Refund ${{ amount: money(amount, currency) }}`}
        </Button>
      </div>
      {endsOthers && <Notice tone="wait">{t`Nothing of the payment is left then, so all of the order’s tickets stop being valid, also those that are not chosen. A refund cannot be undone.`}</Notice>}
      {takesTicket && !endsOthers && (
        <p className={css.meta}>
          {sale.operatorRefunds
            ? t`This undoes the resale, and the reseller is not paid for it. The ticket returns to the reseller. If it was used, undo the check-in first. A refund cannot be undone.`
            : t`The buyer’s ticket stops being valid. A refund cannot be undone.`}
        </p>
      )}
      <ErrorNotice outcome error={refund.error} />
    </>
  );
}

function AmountRefund(props: Props): ReactNode {
  const currency = useCurrency();
  const refund = useRefund(props);
  const most = props.sale.refundable ?? 0;
  const isForShow = props.sale.showId !== undefined;
  const amountOf = (text = ''): number => Number(readPrice(text, currency));
  const check = (text: string): string | undefined => (amountOf(text) > 0 && amountOf(text) <= most ? undefined : t`Enter an amount above zero and up to ${{ most: money(most, currency) }}.`);
  const ask = (amount: string, isAll: boolean): Question => ({
    question: t`Refund ${amount}?`,
    consequence: isAll && isForShow ? t`Nothing of the payment is left then, so its tickets stop being valid and go back on sale. A refund cannot be undone.` : isAll ? t`Nothing of the payment is left then, so its tickets stop being valid. A refund cannot be undone.` : t`The tickets stay valid. A refund cannot be undone.`,
    yes: t`Yes, refund ${amount}`,
    no: t`Do not refund`,
  });
  return (
    <div className={css.narrow}>
      <CommandForm
        label={t`Refund this amount`}
        look="danger"
        fields={[{ name: 'amount', label: t`Amount`, hint: t`At most ${{ most: money(most, currency) }}. The tickets stay valid unless nothing of the payment is left.`, affix: signOf(currency), inputMode: 'decimal', autoComplete: 'off', check }]}
        confirm={({ amount }) => ask(money(amountOf(amount), currency), amountOf(amount) === most)}
        run={({ amount }) => refund({ amount: amountOf(amount), ...(isForShow && amountOf(amount) === most ? { relist: true } : {}) })}
      />
    </div>
  );
}

function Voiding({ sale, operatorToken }: Props): ReactNode {
  const command = useSaleCommand();
  const { chosen, choice } = useTicketChoice(unrefundedTickets(sale).filter((item) => isValid(item) && sale.items.includes(item)));
  const ids = chosen.map(({ ticketId }) => ticketId);
  const run = ({ reason = '' }: Record<string, string>): Promise<void> =>
    command(async () => {
      const { items } = await voidTickets(sale, ids, reason.trim(), operatorToken);
      announce(
        items.every(({ ticketId, voidReason }) => !ids.includes(ticketId) || voidReason)
          ? plural({ count: ids.length }, { one: 'The ticket is void.', other: 'The tickets are void.' })
          : t`Not every ticket was voided, because it had been refunded or resold meanwhile.`,
      );
    });
  const reason = { name: 'reason', label: t`Reason for the buyer`, hint: t`The buyer is told this reason, and it is kept permanently.`, autoComplete: 'off', check: (text: string) => (text.trim() ? undefined : t`Enter the reason.`) };
  const question = {
    question: plural({ count: ids.length }, { one: 'Void this ticket without a refund?', other: 'Void # tickets without a refund?' }),
    consequence: t`A void ticket does not admit, and the buyer gets no money back. This cannot be undone.`,
    yes: t`Yes, void`,
    no: t`Do not void`,
  };
  return (
    <>
      {choice}
      <div className={css.narrow}>{ids.length > 0 && <CommandForm label={t({ message: 'Void', context: 'action' })} look="danger" fields={[reason]} confirm={question} run={run} />}</div>
    </>
  );
}

function Relisting({ sale, operatorToken }: Props): ReactNode {
  const command = useSaleCommand();
  const { chosen, choice } = useTicketChoice(voidOnes(sale));
  const ids = chosen.map(({ ticketId }) => ticketId);
  const run = (): Promise<Sale> => command(() => relistTickets(sale, ids, operatorToken));
  return (
    <>
      {choice}
      <p className={css.meta}>{t`Anybody can buy the place at once. If a chargeback is reversed later, its buyer is refunded, unless the ticket was voided without a refund.`}</p>
      <div className={css.narrow}>{ids.length > 0 && <CommandForm label={t`Put back on sale`} fields={[]} run={run} />}</div>
    </>
  );
}
