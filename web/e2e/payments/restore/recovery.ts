// What the operator does after a restore.
import type { Ledger } from '../../../src/lib/schema';
import type { Shop } from '../shop';

export const isWaiting = async ({ operator }: Shop): Promise<boolean> => (await operator.ok<Ledger>('GET', '/api/admin/ledger')).restoredAt !== undefined;
export const recover = (shop: Shop): ReturnType<Shop['reconcile']> => shop.reconcile('--original-stopped');
