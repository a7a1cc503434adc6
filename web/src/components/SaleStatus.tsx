// A sale's refunds and disputes, and whether it was a test.
import type { ReactNode } from 'react';
import { formatDateTime, money } from '@/lib/format';
import { saleTexts } from '@/lib/saleTexts';
import type { Sale } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import css from './SaleStatus.module.css';

export function SaleStatus({ sale }: { sale: Sale }): ReactNode {
  const currency = useCurrency();
  return (
    <ul className={css.states} aria-live="polite">
      {sale.test && <li>{saleTexts.test}</li>}
      {sale.refunds.map(({ id, status, amount, source, createdAt, reason }) => (
        <li key={id} data-status={status}>
          <strong>{amount === 0 ? saleTexts.returned : `${saleTexts.refund[status]}: ${money(amount, currency)}`}</strong>
          <p>{`${formatDateTime(new Date(createdAt))}, ${saleTexts.source[source]}`}</p>
          {reason && <p>{reason.replaceAll('_', ' ')}</p>}
        </li>
      ))}
      {sale.disputes.map(({ id, status, amount }) => (
        <li key={id} data-status={status}>
          <strong>{`${saleTexts.dispute[status]}: ${money(amount, currency)}`}</strong>
        </li>
      ))}
      {sale.owed > 0 && (
        <li data-status="failed">
          <strong>{saleTexts.owed(money(sale.owed, currency))}</strong>
          <p>{saleTexts.owedBody}</p>
        </li>
      )}
    </ul>
  );
}
