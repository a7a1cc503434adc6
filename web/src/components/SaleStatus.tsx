// A sale's refunds, disputes, debt and lost tickets, and whether it was a test.
import type { ReactNode } from 'react';
import { formatDateTime, money } from '@/lib/format';
import { saleTexts } from '@/lib/saleTexts';
import type { Refund, Sale } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import css from './SaleStatus.module.css';

// The shop repeats a refund that failed. Only the latest of its own attempts is of interest.
const isSuperseded = ({ source, status }: Refund, index: number, all: Refund[]): boolean => source === 'automatic' && status === 'failed' && index < all.length - 1;

function whyOwed({ refunds }: Sale): keyof typeof saleTexts.owedBecause {
  if (refunds.some(({ awaitsCover }) => awaitsCover)) return 'awaitsCover';
  return refunds.some(({ status }) => status === 'requested' || status === 'pending') ? 'underWay' : 'unsent';
}

export function SaleStatus({ sale, isBuyer = false }: { sale: Sale; isBuyer?: boolean }): ReactNode {
  const currency = useCurrency();
  const refunds = sale.refunds.filter((...each) => !isSuperseded(...each));
  const voided = sale.items.filter(({ voidReason }) => voidReason !== undefined);
  const undone = sale.items.some(({ toReseller }) => toReseller) ? saleTexts.undone : isBuyer && sale.items.some(({ resaleUndone, status }) => resaleUndone && status === 'valid') && saleTexts.cameBack;
  return (
    <ul className={css.states} aria-live="polite">
      {sale.test && <li>{saleTexts.test}</li>}
      {refunds.map(({ id, status, amount, source, createdAt, reason, inAnotherWay }) => (
        <li key={id + createdAt} data-status={status}>
          <strong>{amount === 0 ? saleTexts.returned : `${saleTexts.refund[status]}: ${money(amount, currency)}`}</strong>
          <p>{`${formatDateTime(new Date(createdAt))}, ${inAnotherWay ? saleTexts.inAnotherWay : saleTexts.source[source]}`}</p>
          {reason && <p>{reason === 'not_covered' ? saleTexts.notCovered : reason.replaceAll('_', ' ')}</p>}
        </li>
      ))}
      {sale.disputes.map(({ id, status, amount, answerBy }) => (
        <li key={id} data-status={status}>
          <strong>{`${saleTexts.dispute[status]}: ${money(amount, currency)}`}</strong>
          {answerBy && !isBuyer && (status === 'open' || status === 'inquiry') && <p>{saleTexts.answerBy(formatDateTime(new Date(answerBy)))}</p>}
        </li>
      ))}
      {voided.map(({ ticketId, title, voidReason }) => (
        <li key={ticketId} data-status="failed">
          <strong>
            {saleTexts.voided}
            <bdi>{title}</bdi>
          </strong>
          <p>
            {saleTexts.reason}
            <bdi>{voidReason}</bdi>
          </p>
        </li>
      ))}
      {undone && (
        <li>
          <strong>{undone.title}</strong>
          <p>{undone.body}</p>
        </li>
      )}
      {sale.owed > 0 && (
        <li data-status={whyOwed(sale) === 'unsent' ? 'failed' : 'pending'}>
          <strong>{saleTexts[isBuyer ? 'owedToYou' : 'owed'](money(sale.owed, currency))}</strong>
          <p>{saleTexts.owedBecause[whyOwed(sale)]}</p>
        </li>
      )}
    </ul>
  );
}
