// What to do after a sale: collect the money, and print the tickets.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Button } from '@/components/Button';
import { FileLink } from '@/components/FileLink';
import { Notice } from '@/components/Notice';
import { money } from '@/lib/format';
import type { Sale } from '@/lib/schema';
import { useCurrency } from '@/lib/session';

/** The tickets of an order or of a whole basket, or a gift card. */
export function PrintTickets({ sale }: { sale: Sale }): ReactNode {
  if (sale.giftCard?.code) return <FileLink asButton href={`/api/orders/${sale.orderId}/gift-card.pdf`}>{t`Print the gift card`}</FileLink>;
  const hasTickets = sale.basket?.parts.some(({ kind, amount, returned }) => kind === 'order' && (returned === 0 || returned < amount)) ?? sale.items.some(({ status }) => status === 'valid');
  return hasTickets && <FileLink asButton href={`/api/orders/${sale.orderId}/tickets.pdf`}>{t`Print tickets`}</FileLink>;
}

export function Sold({ sale, onNext }: { sale: Sale; onNext?: () => void }): ReactNode {
  const currency = useCurrency();
  const amount = money(sale.total, currency);
  const excess = sale.basket?.excess ?? 0;
  const toCollect = sale.total === 0 ? t`The tickets are issued. There is nothing to collect.` : sale.boxOffice === 'cash' ? t`Sold. Collect ${amount} in cash.` : t`Sold. Collect ${amount} at the card terminal.`;
  const actions = (
    <>
      <PrintTickets sale={sale} />
      {onNext && <Button look="primary" onClick={onNext}>{t`Next customer`}</Button>}
    </>
  );
  if (sale.payLater && sale.orderStatus !== 'complete') {
    const told = sale.contact?.email ? t`The buyer gets a mail that says how to pay.` : t`Tell the buyer the order number.`;
    return <Notice tone="good" outcome title={sale.orderStatus === 'cancelled' ? t`The reservation has ended.` : t`Reserved as order ${{ id: sale.orderNumber }}.`} actions={actions}>{sale.orderStatus !== 'cancelled' && told}</Notice>;
  }
  return <Notice tone="good" outcome title={(sale.payLater ?? sale.boxOffice === 'transfer') && sale.total > 0 ? t`The payment is recorded.` : sale.refunds.length > 0 ? t`The refund is recorded.` : toCollect} actions={actions}>{excess > 0 && t`${{ amount: money(excess, currency) }} goes back to the buyer the way it came.`}</Notice>;
}
