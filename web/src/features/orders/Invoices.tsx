// The invoice and the credit notes of a buyer's order.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { OwnFile } from '@/components/OwnFile';
import { Panel } from '@/components/Page';
import { money } from '@/lib/format';
import type { Sale } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import css from './OrderView.module.css';

export function Invoices({ sale: { invoices = [], invoicePending } }: { sale: Sale }): ReactNode {
  const currency = useCurrency();
  return (
    <Panel>
      <div className={css.seats}>
        <h2>{t`Invoices`}</h2>
        {invoices.length > 0 && (
          <ul>
            {invoices.map(({ number, kind, url, total }) => (
              <li key={number}>
                <OwnFile href={url}>{kind === 'invoice' ? t`Invoice ${number} (PDF)` : t`Credit note ${number} (PDF)`}</OwnFile>
                <data value={total}>{money(total, currency)}</data>
              </li>
            ))}
          </ul>
        )}
        {invoicePending && <p role="status">{t`A document is being issued.`}</p>}
      </div>
    </Panel>
  );
}
