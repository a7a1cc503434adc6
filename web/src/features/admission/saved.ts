// What is kept on this device for use without a network. lib/session.ts erases the passes at sign-out.
import { passTexts } from '@/lib/admissionTexts';
import type { Pass } from '@/lib/schema';
import { readStored, writeStored } from '@/lib/storage';

const storage_name = 'usher:passes';

export function keepPageOffline(): void {
  // Browsers offer service workers only over HTTPS and on localhost.
  if (import.meta.env.PROD && 'serviceWorker' in navigator) navigator.serviceWorker.register('/sw.js').catch(() => undefined);
}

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

export function seatText({ section, row, seat }: Pick<Pass, 'section' | 'row' | 'seat'>): string {
  return [section, row && passTexts.row(row), seat && passTexts.seat(seat)].filter(Boolean).join(', ');
}
