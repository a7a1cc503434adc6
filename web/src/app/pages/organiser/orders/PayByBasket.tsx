// Takes the payment of an exchange or a renewal on its order's page.
import { t } from '@lingui/core/macro';
import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { ErrorNotice } from '@/components/Notice';
import css from '@/components/office.module.css';
import { Section } from '@/components/Page';
import { CounterPayment } from '@/features/baskets/seller/CounterPayment';
import { Sold } from '@/features/boxOffice/Sold';
import { endReservation } from '@/features/sales/api';
import { useSaleCommand } from '@/features/sales/useSaleCommand';
import { navigate } from '@/lib/router';
import type { Sale } from '@/lib/schema';

export function PayByBasket({ sale }: { sale: Sale }): ReactNode {
  const command = useSaleCommand();
  const [paid, setPaid] = useState<Sale>();
  const { orderId, exchange, payLater } = sale;
  const end = useMutation({ mutationFn: () => command(() => endReservation(orderId)) });
  const onSuccess = (): void => exchange && navigate(`/office/orders/${exchange.orderId}`);
  if (paid) return <Sold sale={paid} />;
  if (!sale.needsBasket || sale.orderStatus === 'complete' || sale.orderStatus === 'cancelled')
    return null;
  return (
    <Section title={exchange ? t`Finish the exchange` : t`Payment`}>
      <div className={css.card}>
        {exchange && <p>{t`The old tickets stay valid until you finish the exchange.`}</p>}
        <CounterPayment
          orderIds={[orderId]}
          takesTransfer={payLater !== undefined}
          onPaid={setPaid}
        />
        <ErrorNotice error={end.error} />
        {!payLater && (
          <Button busy={end.isPending} onClick={() => end.mutate(undefined, { onSuccess })}>
            {exchange ? t`Keep the old tickets` : t`End the reservation`}
          </Button>
        )}
      </div>
    </Section>
  );
}
