// A gift card that is paid for: its code, its balance, and what it was used for.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { ButtonLink } from '@/components/Button';
import { CopyField } from '@/components/CopyField';
import { outcomeProps } from '@/components/Notice';
import office from '@/components/office.module.css';
import { OwnFile } from '@/components/OwnFile';
import { Panel } from '@/components/Page';
import { SaleStatus } from '@/components/SaleStatus';
import { money } from '@/lib/format';
import type { Sale } from '@/lib/schema';
import { useCurrency } from '@/lib/session';

export function GiftCard({ sale }: { sale: Sale }): ReactNode {
  const currency = useCurrency();
  const { orderId, orderNumber, giftCard, contributions = [] } = sale;
  if (!giftCard) return null;
  const { value, balance, code } = giftCard;
  return (
    <>
      <Panel>
        <div {...outcomeProps}>
          <p className={office.total}>
            <span>{t`Balance`}</span> <strong>{money(balance, currency)}</strong>
          </p>
          <p className={office.small}>
            {t`Its value was ${{ amount: money(value, currency) }}.`}{' '}
            {t`Order ${{ id: orderNumber }}`}
          </p>
        </div>
        {code && (
          <CopyField
            label={t`Gift card code`}
            hint={t`Whoever has this code can spend the balance. It never expires.`}
            value={code}
          />
        )}
        {code && <OwnFile href={`/api/orders/${orderId}/gift-card.pdf`}>{t`Download PDF`}</OwnFile>}
        {contributions.length > 0 && (
          <ul className={office.rows} aria-label={t`Uses of this gift card`}>
            {contributions.map(({ basketId, amount, returned, pending }) => (
              <li key={basketId}>
                <p>
                  {pending
                    ? t`${{ amount: money(amount, currency) }} is reserved for a payment.`
                    : t`${{ amount: money(amount, currency) }} was spent.`}{' '}
                  {returned > 0 && t`${{ amount: money(returned, currency) }} of it came back.`}
                </p>
              </li>
            ))}
          </ul>
        )}
        {balance > 0 && <ButtonLink to="/">{t`See what is for sale`}</ButtonLink>}
      </Panel>
      <SaleStatus isBuyer sale={sale} />
    </>
  );
}
