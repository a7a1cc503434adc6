// One sale as its seller or the operator sees it, with the refund form.
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { ErrorNotice } from '@/components/Notice';
import { SaleStatus } from '@/components/SaleStatus';
import { announce } from '@/lib/announce';
import { formatDateTime, money } from '@/lib/format';
import { keys } from '@/lib/keys';
import { occasionText } from '@/lib/occasion';
import { payoutTexts } from '@/lib/payoutTexts';
import type { Sale } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import { Amounts } from './Amounts';
import { refundSale } from './api';
import css from './sales.module.css';

interface Props {
  sale: Sale;
  operatorToken?: string;
}

export function SaleCard({ sale, operatorToken }: Props): ReactNode {
  const { total, fee = 0, refunded, disputed, owed, net = 0 } = sale;
  const isPaid = sale.orderStatus === 'complete';
  return (
    <article className={css.sale} aria-label={payoutTexts.order(sale.orderId)}>
      <header>
        {sale.items.map(({ ticketId, title, status }) => (
          <div key={ticketId} className={css.actions}>
            <h3 dir="auto">{title}</h3>
            {status !== 'valid' && status !== 'unpaid' && <p className="soft">{payoutTexts.ticket[status]}</p>}
          </div>
        ))}
        {sale.show && <p>{occasionText(sale.show)}</p>}
        <p className={css.meta}>{`${formatDateTime(new Date(sale.createdAt))} · ${payoutTexts.order(sale.orderId)}`}</p>
      </header>
      {isPaid ? <Amounts amounts={{ sales: total, fees: fee, refunds: refunded, disputes: disputed, owed, net }} /> : <p>{payoutTexts.unpaid}</p>}
      <SaleStatus sale={sale} />
      {isPaid && (operatorToken !== undefined || !sale.operatorRefunds) && <RefundForm key={sale.refunds.length} sale={sale} operatorToken={operatorToken} />}
    </article>
  );
}

function refundable({ total, refunds, disputes }: Sale, decimals: number): number {
  if (disputes.some(({ status }) => status === 'open' || status === 'lost')) return 0;
  const left = refunds.reduce((rest, { status, amount }) => (status === 'failed' ? rest : rest - amount), total);
  return Number(left.toFixed(decimals));
}

// The first button only opens and closes the form, so a double click refunds nothing.
function RefundForm({ sale, operatorToken }: Props): ReactNode {
  const words = payoutTexts.refund;
  const client = useQueryClient();
  const currency = useCurrency();
  const [isOpen, setOpen] = useState(false);
  const [relist, setRelist] = useState(sale.showId !== undefined);
  const [kept, setKept] = useState<string[]>([]);
  const valid = sale.items.filter(({ status }) => status === 'valid');
  const chosen = valid.filter(({ ticketId }) => !kept.includes(ticketId));
  const isPartial = chosen.length < valid.length;
  const refund = useMutation({
    mutationFn: () => refundSale(sale, relist, operatorToken, isPartial ? chosen.map(({ ticketId }) => ticketId) : undefined),
    onSuccess: () => announce(words.requested),
    onSettled: () => client.invalidateQueries({ queryKey: keys.orders }),
  });
  const left = refundable(sale, currency.decimals);
  const prices = chosen.reduce((sum, { price }) => sum + price, 0);
  const amount = isPartial || sale.items.some(({ status }) => status === 'resold') ? Math.min(left, Math.max(prices, sale.owed)) : left;
  const hasTicket = valid.length > 0;
  if (amount <= 0 && !isPartial && !valid.some(({ price }) => price === 0)) return <ErrorNotice outcome error={refund.error} />;
  return (
    <>
      <div className={css.actions}>
        <Button aria-expanded={isOpen} disabled={refund.isPending} onClick={() => setOpen(!isOpen)}>
          {isOpen ? words.close : hasTicket ? words.open : words.again}
        </Button>
        {isOpen && hasTicket && (
          <label className={css.choice}>
            <input type="checkbox" checked={relist} onChange={(event) => setRelist(event.target.checked)} />
            <span>{words.relist}</span>
          </label>
        )}
        {isOpen && (
          <Button look="danger" disabled={isPartial && chosen.length === 0} busy={refund.isPending} onClick={() => refund.mutate()}>
            {amount === 0 && chosen.length > 0 ? words.confirmFree : words.confirm(money(amount, currency))}
          </Button>
        )}
      </div>
      {isOpen && valid.length > 1 && (
        <div>
          {valid.map(({ ticketId, title, price }) => (
            <label key={ticketId} className={css.choice}>
              <input type="checkbox" checked={!kept.includes(ticketId)} onChange={({ target }) => setKept(target.checked ? kept.filter((id) => id !== ticketId) : [...kept, ticketId])} />
              <span dir="auto">{`${title} · ${money(price, currency)}`}</span>
            </label>
          ))}
        </div>
      )}
      {isOpen && hasTicket && <p className={css.meta}>{words.warning}</p>}
      <ErrorNotice outcome error={refund.error} />
    </>
  );
}
