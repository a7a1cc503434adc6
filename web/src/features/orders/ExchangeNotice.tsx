// Says which tickets are being exchanged, on the show's page and on the new order's.
import { plural, t } from '@lingui/core/macro';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { ButtonLink } from '@/components/Button';
import { ErrorNotice, Notice } from '@/components/Notice';
import type { Exchange } from '@/lib/exchange';
import { occasionText } from '@/lib/occasion';
import { orderQuery } from './api';
import { placeNames } from './summary';

export function ExchangeNotice({ orderId, ticketIds }: Exchange): ReactNode {
  const { data: order, error } = useQuery(orderQuery(orderId));
  if (error) return <ErrorNotice error={error} />;
  return (
    <Notice
      tone="wait"
      title={plural(
        { count: ticketIds.length },
        { one: 'You are exchanging # ticket', other: 'You are exchanging # tickets' },
      )}
      actions={<ButtonLink to={`/orders/${orderId}`}>{t`Back to your old tickets`}</ButtonLink>}
    >
      <p dir="auto">
        {order ? [order.ticket.title, occasionText(order.show)].join(' · ') : '\u00a0'}
      </p>
      <p dir="auto" className="soft">
        {order ? placeNames(order, ticketIds).join(' · ') : '\u00a0'}
      </p>
    </Notice>
  );
}
