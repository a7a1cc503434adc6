// The offline lists on this device. Each belongs to the link or the session that loaded it, and ends with that.
import { hasStatus } from '@/lib/api';
import { day_ms } from '@/lib/format';
import type { ErrorEntry } from '@/lib/schema';
import { readStored, removeStored, writeStored } from '@/lib/storage';

// The Cache API, because a large list does not fit into localStorage. lib/session.ts deletes it at sign-out.
const list_cache = 'usher-door';
const lockouts = ['role_forbids', 'organisation_blocked', 'second_factor_missing'];

/** A device that stays offline cannot hear of a revocation, so a list expires. */
export const isExpired = (loadedAt: number): boolean => Date.now() - loadedAt > 3 * day_ms;

export const isLockout = (errors: ErrorEntry[] = []): boolean =>
  errors.some(({ code }) => lockouts.includes(code ?? ''));

export const endsAccess = (error: unknown): boolean =>
  hasStatus(error, 401) || (hasStatus(error, 403) && isLockout(error.errors));

export class SavedLists {
  private readonly grant: string;

  constructor(token: string | undefined, organisation: string | undefined) {
    this.grant = token ? `link-${token.slice(-12)}` : `session-${organisation ?? 'own'}`;
  }

  /** The shop's last word was that this link or session has no access. */
  get isRefused(): boolean {
    return readStored<boolean>('local', `usher:door-refused:${this.grant}`) === true;
  }

  accept(): void {
    removeStored('local', `usher:door-refused:${this.grant}`);
  }

  async refuse(): Promise<void> {
    writeStored('local', `usher:door-refused:${this.grant}`, true);
    await this.prune().catch(() => undefined);
  }

  async read<List>(name: string): Promise<List | undefined> {
    await this.prune();
    const stored = await (await caches.open(list_cache)).match(`/${name}`);
    return stored?.headers.get('Usher-Grant') === this.grant
      ? ((await stored.json()) as List)
      : undefined;
  }

  async write(name: string, list: { at: number }): Promise<void> {
    const headers = { 'Usher-Grant': this.grant, 'Usher-Loaded-At': String(list.at) };
    const cache = await caches.open(list_cache);
    await cache.put(`/${name}`, new Response(JSON.stringify(list), { headers }));
    if (this.isRefused) await this.prune();
  }

  /** Deletes the expired lists, and those of this grant if it is refused. */
  async prune(): Promise<void> {
    const cache = await caches.open(list_cache);
    for (const key of await cache.keys()) {
      const headers = (await cache.match(key))?.headers;
      const isEnded = this.isRefused && headers?.get('Usher-Grant') === this.grant;
      if (isEnded || isExpired(Number(headers?.get('Usher-Loaded-At')))) await cache.delete(key);
    }
  }
}
