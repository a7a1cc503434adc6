// The page of a basket or a gift card. Neither has tickets of its own.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import office from '@/components/office.module.css';
import { Section } from '@/components/Page';
import { OrderMail } from '@/features/audience/OrderMail';
import { PrintTickets } from '@/features/boxOffice/Sold';
import { contactFacts, Facts } from '@/features/sales/SaleFacts';
import { SaleMoney } from '@/features/sales/SaleMoney';
import { formatDateTime } from '@/lib/format';
import type { Sale } from '@/lib/schema';
import { useSeller } from '@/lib/seller';
import type { Desk } from './desk';
import css from './orders.module.css';
import { OwedBehind } from './OwedBehind';
import { BasketParts, Related } from './Related';

export function ValueDetails({ desk, sale }: { desk: Desk; sale: Sale }): ReactNode {
  const { operator } = desk;
  const isAtCounter = useSeller().may('counter') && !operator;
  const contact = contactFacts(sale.contact);
  const print = isAtCounter && sale.boxOffice && sale.orderStatus === 'complete' && (
    <PrintTickets sale={sale} />
  );
  return (
    <>
      <div className={css.summary}>
        <p className="soft">{t`Ordered ${{ time: formatDateTime(new Date(sale.createdAt)) }}`}</p>
      </div>
      <div className={css.order}>
        <div>
          {sale.basket && (
            <Section title={t`Contents of the basket`} beside={print}>
              <BasketParts desk={desk} basket={sale} />
            </Section>
          )}
          <Section title={t`Money`} beside={sale.giftCard && print}>
            <div className={office.card}>
              <SaleMoney sale={sale} operatorToken={operator?.token} />
              {isAtCounter && <OwedBehind sale={sale} />}
            </div>
          </Section>
          <Related desk={desk} sale={sale} />
        </div>
        <div>
          {contact.some(([, value]) => value) && (
            <Section title={t`Buyer`}>
              <Facts facts={contact} />
            </Section>
          )}
          <Section title={t`Mail`}>
            <OrderMail sale={sale} mayAct={false} operator={operator} />
          </Section>
          <p className={office.small}>{t`Order ID: ${{ id: sale.orderId }}`}</p>
        </div>
      </div>
    </>
  );
}
