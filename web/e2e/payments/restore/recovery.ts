// What the operator does before and after a restore.
import { expect } from 'vitest';
import type { Ledger } from '../../../src/lib/schema';
import { find } from '../../stripe/objects';
import { booksOf } from '../parties';
import type { Purchase } from '../scene';
import type { Shop } from '../shop';

export const isWaiting = async ({ operator }: Shop): Promise<boolean> => (await operator.ok<Ledger>('GET', '/api/admin/ledger')).restoredAt !== undefined;
export const recover = (shop: Shop): ReturnType<Shop['reconcile']> => shop.reconcile('--original-stopped');

/** The bank returns the purchase's refunds, and the operator pays the buyer in another way. */
export async function settleReturned(shop: Shop, { id, intent }: Pick<Purchase, 'id' | 'intent'>): Promise<void> {
  const { ledger } = shop.stripe;
  for (const refund of ledger.refundsOf(intent)) ledger.failRefund(refund);
  // The amount is also owed while the refund is still under way.
  await expect.poll(() => shop.operator.ok('GET', '/api/admin/ledger/debts')).toMatchObject([{ orderId: id, refundStatus: 'failed' }]);
  await expect.poll(() => booksOf(shop)).toMatchObject({ owed: 20 });
  await shop.operator.ok('POST', `/api/admin/payments/${intent.metadata.payment}/settle`, { orderId: id, verdict: 'refunded', note: 'By bank transfer' });
  await expect.poll(() => find(ledger.charges, intent.latest_charge).metadata.other_refunds_minor).toBe('2000');
}
