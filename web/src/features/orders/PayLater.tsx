// How to pay a reservation, other than by card.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { CopyField } from '@/components/CopyField';
import { Notice } from '@/components/Notice';
import { QrCode } from '@/components/QrCode';
import { formatDateTime, inFours, money } from '@/lib/format';
import type { Order } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import { epcText } from './epc';
import { Invoices } from './Invoices';
import css from './OrderView.module.css';
import { useSale } from './useSale';

export function PayLater({ order }: { order: Order }): ReactNode {
  const currency = useCurrency();
  const sale = useSale(order);
  if (!sale?.payLater) return null;
  const { payBy, bank, due, reference, receipts } = sale.payLater;
  const code = bank && currency.code === 'eur' && epcText(bank, due, reference);
  return (
    <>
      <Notice tone="wait" title={t`Reserved until ${{ time: formatDateTime(new Date(payBy)) }}`}>
        {bank
          ? t`You get your tickets when your payment has arrived. Pay by bank transfer, by card, or at the box office.`
          : t`You get your tickets when your payment has arrived. Pay by card, or at the box office.`}
      </Notice>
      {receipts.length > 0 && (
        <p>{t`${{ amount: money(sale.owed, currency) }} has arrived so far. If you pay by card, the whole total is charged, and the box office pays that part back.`}</p>
      )}
      {bank && (
        <div className={css.payForm}>
          <h2>{t`Transfer ${{ amount: money(due, currency) }}`}</h2>
          <CopyField label={t`Account holder`} hint="" value={bank.holder} />
          <CopyField
            label="IBAN"
            hint={bank.bic ? `BIC ${bank.bic}` : ''}
            value={inFours(bank.iban)}
          />
          <CopyField
            label={t`Payment reference`}
            hint={t`The seller finds your order by it. A transfer can take a few days.`}
            value={inFours(reference)}
          />
          {code && <QrCode text={code} label={t`QR code for your banking app`} />}
          {code && (
            <p className="soft">{t`Scan this code with your banking app. It is not a ticket.`}</p>
          )}
        </div>
      )}
      {(sale.invoicePending === true || sale.invoices !== undefined) && <Invoices sale={sale} />}
    </>
  );
}
