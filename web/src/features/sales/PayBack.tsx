// Money that the box office owes a buyer, and the form that records its payout.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { CommandForm } from '@/components/CommandForm';
import { Notice } from '@/components/Notice';
import { announce } from '@/lib/announce';
import { money } from '@/lib/format';
import { once } from '@/lib/intent';
import type { Sale } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import { refundSale } from './api';
import { takesPayback } from './refundable';
import css from './sales.module.css';
import { useSaleCommand } from './useSaleCommand';

export function RecordPayback({ sale }: { sale: Sale }): ReactNode {
  const command = useSaleCommand();
  const amount = money(sale.owed, useCurrency());
  const run = (): Promise<void> =>
    command(async () => {
      await (takesPayback(sale) ? once(`payback:${sale.orderId}`, `/api/orders/${sale.orderId}/paybacks`, {}) : refundSale(sale, { relist: false }));
      announce(t`The refund is recorded.`);
    });
  const question = { question: t`Have you paid back ${amount}?`, consequence: t`It is entered in the cash report under your name. This cannot be undone.`, yes: t`Yes, it is paid back`, no: t`Not yet` };
  return (
    <div className={css.narrow}>
      <CommandForm label={t`Record as paid back`} look="plain" fields={[]} confirm={question} run={run} />
    </div>
  );
}

export function PayBack({ sale, mayRecord }: { sale: Sale; mayRecord: boolean }): ReactNode {
  const amount = money(sale.owed, useCurrency());
  return (
    <>
      <Notice tone="wait" title={t`${amount} is still owed to the buyer`}>
        {t`Pay the money back at the counter. The shop only records the refund, and sends no money.`}
      </Notice>
      {mayRecord && <RecordPayback sale={sale} />}
    </>
  );
}
