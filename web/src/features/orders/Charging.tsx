// A payment that is on its way.
import { t } from '@lingui/core/macro';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { outcomeProps } from '@/components/Notice';
import { useLiveState } from '@/lib/liveState';
import type { Order } from '@/lib/schema';
import { orderQuery } from './api';
import css from './OrderView.module.css';

// Only the order says that a card is being charged. Until then a busy node may refuse the payment,
// and whoever left would lose the ticket.
export function Charging({ order }: { order: Order }): ReactNode {
  const isSending = order.status === 'created';
  const isAway = useLiveState() === 'offline';
  useQuery({ ...orderQuery(order.id), refetchInterval: isSending && 1_000 });
  return (
    <div className={css.charging} role="status" {...outcomeProps}>
      <h2>
        {!isSending
          ? t`Your card is being charged`
          : isAway
            ? t`Waiting for the connection`
            : t`Sending your payment`}
      </h2>
      <div className={css.wire} aria-hidden="true" />
      <p className="soft">
        {isSending
          ? t`Keep this page open: your payment has not been confirmed yet. Sending it again counts as the same payment: you pay at most once.`
          : t`The bank has not answered yet. You can leave or reload this page: your card is charged at most once, and your reservation lasts until then.`}
      </p>
    </div>
  );
}
