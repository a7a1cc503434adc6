// A refund passes from an order to its basket, and from there to the old order of an exchange.
// If it ends at money that the box office took, staff can pay it back without leaving the page.
import type { ReactNode } from 'react';
import { useStaffSale } from '@/features/sales/api';
import { PayBack } from '@/features/sales/PayBack';
import { isOwedAtCounter, takesPayback } from '@/features/sales/refundable';
import type { Sale } from '@/lib/schema';

// The debt arrives a moment after the refund's answer.
const poll_ms = 2_000;

export function OwedBehind({ sale }: { sale: Sale }): ReactNode {
  const { basket, basketId, refunds, exchange, contributions = [] } = sale;
  if (sale.orderStatus !== 'complete') return null;
  const mayHaveRefunded = refunds.length > 0 || contributions.length > 0 || exchange !== undefined;
  const sourceId = basket
    ? basket.parts.find(({ kind }) => kind === 'tickets')?.orderId
    : mayHaveRefunded && basketId;
  return sourceId && <Source orderId={sourceId} />;
}

function Source({ orderId }: { orderId: string }): ReactNode {
  const { data: sale } = useStaffSale(orderId, undefined, undefined, poll_ms);
  if (!sale) return null;
  return (
    <>
      {isOwedAtCounter(sale) && <PayBack sale={sale} mayRecord={takesPayback(sale)} />}
      <OwedBehind sale={sale} />
    </>
  );
}
