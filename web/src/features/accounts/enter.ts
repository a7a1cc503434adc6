// Signing in and up. Afterwards the cache holds nothing of the user before.
import { t } from '@lingui/core/macro';
import type { QueryClient } from '@tanstack/react-query';
import { command, send } from '@/lib/api';
import type { CurrentUser, User } from '@/lib/schema';
import { becomes } from '@/lib/session';

export interface Credentials {
  email: string;
  password: string;
  secondFactor?: string;
}

/** The key stands for these credentials: whoever got no answer and signs up again is the same. */
export async function enter(client: QueryClient, how: 'signin' | 'signup', credentials: Credentials, idempotencyKey: string) {
  const user = await command<User>('POST', `/api/users/${how}`, { body: credentials, actsFor: null, idempotencyKey });
  if (await isForgotten()) throw new Error(t`Your browser did not keep you signed in. Allow cookies for this site, and sign in again.`);
  becomes(client, { id: user.id, email: user.email });
}

// A browser that keeps no cookie is signed in nowhere, whatever the answer was.
async function isForgotten(): Promise<boolean> {
  try {
    const { data } = await send<{ currentUser: CurrentUser | null }>('GET', '/api/users/currentuser', { fresh: true });
    return data.currentUser === null;
  } catch {
    return false; // nobody knows
  }
}
