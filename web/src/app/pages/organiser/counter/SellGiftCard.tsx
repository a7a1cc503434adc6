// Sells a gift card, and then offers to print it.
import { type ReactNode, useState } from 'react';
import { Loading } from '@/components/Loading';
import { GiftCardForm } from '@/features/giftCards/seller/GiftCardForm';
import { useStaffSale } from '@/features/sales/api';
import { LastSale } from './SellTickets';

export function SellGiftCard(): ReactNode {
  const [orderId, setOrderId] = useState<string>();
  return orderId ? (
    <SoldCard orderId={orderId} onNext={() => setOrderId(undefined)} />
  ) : (
    <GiftCardForm onSold={setOrderId} />
  );
}

function SoldCard({ orderId, onNext }: { orderId: string; onNext: () => void }): ReactNode {
  const query = useStaffSale(orderId);
  return query.data ? <LastSale sold={query.data} onNext={onNext} /> : <Loading query={query} />;
}
