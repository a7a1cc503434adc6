// One sale as its seller or the operator sees it.
import type { ReactNode } from 'react';
import { Notice } from '@/components/Notice';
import { SaleStatus } from '@/components/SaleStatus';
import { formatDateTime, money } from '@/lib/format';
import { occasionText } from '@/lib/occasion';
import { payoutTexts } from '@/lib/payoutTexts';
import type { Sale } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import { Amounts } from './Amounts';
import { isNotCovered, isValid } from './refundable';
import { SaleActions } from './SaleActions';
import css from './sales.module.css';

interface Props {
  sale: Sale;
  operatorToken?: string;
}

export function SaleCard({ sale, operatorToken }: Props): ReactNode {
  const { total, fee = 0, refunded, disputed, owed, net = 0, payout } = sale;
  const covered = payout ? payout.covered - payout.withheld : 0;
  const isPaid = sale.orderStatus === 'complete';
  const { notCovered } = payoutTexts.refund;
  // A new refund or a lost ticket closes the forms.
  const stage = `${sale.refunds.length} ${sale.items.filter(isValid).length}`;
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
      {isPaid ? <Amounts amounts={{ sales: total, fees: fee, refunds: refunded, disputes: disputed, owed, covered, net }} /> : <p>{payoutTexts.unpaid}</p>}
      <Proceeds sale={sale} />
      <SaleStatus sale={sale} />
      {isNotCovered(sale.refunds.at(-1)) && (
        <Notice tone="wait" outcome title={operatorToken ? notCovered.title : notCovered.ownTitle}>
          {operatorToken ? notCovered.body : notCovered.ownBody}
        </Notice>
      )}
      {isPaid && (operatorToken !== undefined || !sale.operatorRefunds) && <SaleActions key={stage} sale={sale} operatorToken={operatorToken} />}
    </article>
  );
}

/** Where the payee's share is, and what holds it back. */
function Proceeds({ sale: { payout, needsReview } }: { sale: Sale }): ReactNode {
  const words = payoutTexts.proceeds;
  const currency = useCurrency();
  const about = (amount: number | undefined, sentence: (amount: string) => string): string => (amount ? sentence(money(amount, currency)) : '');
  const sentences = [
    about(payout?.held, (held) => (payout?.releaseAt ? words.heldUntil(held, formatDateTime(new Date(payout.releaseAt))) : words.held(held))),
    payout?.frozen && (payout.held > 0 ? words.frozen : words.atRisk),
    ...(['released', 'covered', 'withheld', 'debt'] as const).map((name) => about(payout?.[name], words[name])),
    needsReview && words.needsReview,
  ].filter(Boolean);
  return sentences.length > 0 && <p>{sentences.join(' ')}</p>;
}
