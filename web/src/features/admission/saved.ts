// What is kept on this device for use without a network. lib/session.ts erases the passes at sign-out.
import { keepPageOffline } from '@/lib/offline';
import type { Pass } from '@/lib/schema';
import { readStored, writeStored } from '@/lib/storage';

const storage_name = 'usher:passes';

/** `user` is undefined while the server cannot say who is signed in. */
export function savedPasses(user: string | undefined): Pass[] {
  const saved = readStored<{ user: string; passes: Pass[] }>('local', storage_name);
  return saved && (user === undefined || user === saved.user) ? saved.passes : [];
}

/** Replaces the passes of one order, or all. */
export function savePasses(user: string, fresh: Pass[], orderId?: string): void {
  const others = orderId ? savedPasses(user).filter((pass) => pass.orderId !== orderId) : [];
  writeStored('local', storage_name, { user, passes: [...fresh.filter((pass) => pass.code), ...others] });
  if (fresh.length > 0) keepPageOffline();
}
