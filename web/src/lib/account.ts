// The signed-in user's account, and the mailed link that proves an address.
import { useQuery } from '@tanstack/react-query';
import { command, send } from './api';
import { newKey } from './intent';
import { keys } from './keys';
import type { Schemas } from './schema';
import { useCurrentUser } from './session';
import { readStored, removeStored, writeStored } from './storage';

export type Account = Schemas['Account'];

// Below the session's key, so it is read again when another tab has opened a link.
export const account_key = [...keys.session, 'account'];

export function useAccount(isNeeded = true): Account | undefined {
  const userId = useCurrentUser()?.id;
  return useQuery({
    queryKey: [...account_key, userId],
    // The empty bearer keeps a guest's token out of the request.
    queryFn: async () =>
      (await send<Account>('GET', '/api/users/me', { own: true, fresh: true, bearer: '' })).data,
    enabled: isNeeded && userId !== undefined,
    gcTime: 0,
  }).data;
}

const return_name = 'usher:after-link';
const link_ms = 3_600_000;

/** The link usually opens in another tab, which then goes to `returnTo`. */
export async function mailLink(email: string, returnTo?: string): Promise<void> {
  await command('POST', '/api/users/link', {
    body: { email: email.trim() },
    idempotencyKey: newKey(),
    actsFor: null,
    bearer: '',
  });
  writeStored('local', return_name, { to: returnTo, until: Date.now() + link_ms });
}

export function takeReturnFromLink(): string | undefined {
  const kept = readStored<{ to?: string; until: number }>('local', return_name);
  removeStored('local', return_name);
  return kept && Date.now() < kept.until ? kept.to : undefined;
}
