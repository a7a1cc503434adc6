// The orders whose refunds a basket passes on. Their buyer knows these, and not the basket's number.
import type { ReactNode } from 'react';
import { BuyerName } from '@/components/BuyerName';
import { occasionText } from '@/lib/occasion';
import { Link } from '@/lib/router';
import type { Sale } from '@/lib/schema';
import { useStaffSale } from './api';
import { nameOf } from './names';

const poll_ms = 120_000;

export function RefundedOrders({ basket }: { basket: Sale }): ReactNode {
  return basket.basket?.parts
    .filter(({ kind, returned }) => kind === 'order' && returned > 0)
    .map(({ orderId }) => <RefundedOrder key={orderId} orderId={orderId} />);
}

function RefundedOrder({ orderId }: { orderId: string }): ReactNode {
  const { data: sale } = useStaffSale(orderId, undefined, undefined, poll_ms);
  if (!sale) return null;
  return (
    <div>
      <p>
        <bdi>{sale.show?.title}</bdi> · {occasionText(sale.show)}
      </p>
      <p>
        <Link to={`/office/orders/${orderId}`}>{nameOf(sale)}</Link>{' '}
        <BuyerName orderId={orderId} known={sale.contact?.name} />
      </p>
    </div>
  );
}
