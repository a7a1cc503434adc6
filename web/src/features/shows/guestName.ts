// The name of a guest whose order was refused. It goes on the order that the same address then
// places as an account, usually in the tab that a mailed link has opened.
import { send } from '@/lib/api';
import { newKey } from '@/lib/intent';
import { readStored, removeStored, writeStored } from '@/lib/storage';

export interface Guest {
  name: string;
  email: string;
}

const storage_name = 'usher:guest-name';
const patience_ms = 3_000;

export const keepGuestName = (guest: Guest): void => writeStored('local', storage_name, guest);
export const forgetGuestName = (): void => removeStored('local', storage_name);

/** It never fails, because the order is valid without a name. */
export async function putGuestName(orderId: string, email: string | undefined): Promise<void> {
  const guest = readStored<Guest>('local', storage_name);
  forgetGuestName();
  if (!guest?.name || guest.email.toLowerCase() !== email?.toLowerCase()) return;
  const options = { body: { name: guest.name }, idempotencyKey: newKey(), patience_ms };
  await send('PUT', `/api/orders/${orderId}/contact`, options).catch(() => undefined);
}
