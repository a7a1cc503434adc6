// One sale as the box office sees it.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { formatDateTime } from '@/lib/format';
import { occasionText } from '@/lib/occasion';
import { Link } from '@/lib/router';
import type { Sale } from '@/lib/schema';
import { nameOf } from './names';
import { RefundedOrders } from './RefundedOrders';
import { contactFacts, Facts } from './SaleFacts';
import { SaleMoney } from './SaleMoney';
import css from './sales.module.css';

// A cancelled show's tickets are `relisted` too, although nobody can buy them.
const ticketStates = () => ({ void: t`Ticket voided`, relisted: t`Ticket returned`, resold: t`Ticket resold` });

const titles_max = 10; // the order's page lists all tickets

export function SaleCard({ sale }: { sale: Sale }): ReactNode {
  const name = nameOf(sale);
  return (
    <article className={css.sale} aria-label={name}>
      <header>
        {(sale.basket ?? sale.giftCard) && <h3>{sale.basket ? t`Basket` : t`Gift card`}</h3>}
        <RefundedOrders basket={sale} />
        {sale.items.length > titles_max && <h3 dir="auto">{`${sale.items.length} × ${sale.show?.title ?? ''}`}</h3>}
        {sale.items.length <= titles_max && sale.items.map(({ ticketId, title, status, toReseller, exchanged }) => (
          <div key={ticketId} className={css.actions}>
            <h3 dir="auto">{title}</h3>
            {status !== 'valid' && status !== 'unpaid' && <p className="soft">{exchanged ? t`Exchanged or returned` : ticketStates()[toReseller ? 'relisted' : status]}</p>}
          </div>
        ))}
        {sale.show && <p>{occasionText(sale.show)}</p>}
        <p className={css.meta}>
          <span>{formatDateTime(new Date(sale.createdAt))}</span> · <Link to={`/office/orders/${sale.orderId}`}>{name}</Link>
        </p>
      </header>
      <Facts facts={contactFacts(sale.contact)} />
      <SaleMoney sale={sale} />
    </article>
  );
}
