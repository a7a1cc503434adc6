// Idempotency keys. A key stands for one thing that a person wants once ("buy this ticket"), not for
// a click or a request: clicking twice, a retry, or a reload while the answer is on its way carry
// the same key, and the server does it once. Kept in sessionStorage so that it survives a reload.
import { command, hasStatus, isTransient, type Options } from './api';
import { readStored, removeStored, writeStored } from './storage';

interface Intent {
  key: string;
  body: string; // another body is another intent
}

const prefix = 'usher:intent:';

/** The key for `name` (such as "buy:<ticket id>:<version>") with this body: the same until it is settled. */
export function keyFor(name: string, body: unknown): string {
  const text = JSON.stringify(body);
  const known = readStored<Intent>('session', prefix + name);
  if (known?.body === text) return known.key;
  const key = `scoped:${newKey()}`; // so that a purchase needs only its show's shard
  writeStored('session', prefix + name, { key, body: text } satisfies Intent);
  return key;
}

/** The intent had a definite answer: wanting the same again is a new one. */
export function settle(name: string): void {
  removeStored('session', prefix + name);
}

/** What was wanted and has had no definite answer yet; after a reload for instance. */
export function pendingBody<T>(name: string): T | null {
  const intent = readStored<Intent>('session', prefix + name);
  return intent ? (JSON.parse(intent.body) as T) : null;
}

/** The same wish for another organisation is another intent. */
export const intentFor = (name: string, organisation: string | undefined): string => (organisation ? `${name}@${organisation}` : name);

/** Sends what a person wants once, under the intent's key until its answer is definite. */
export async function once<T>(wish: string, path: string, body: object, options: Options = {}): Promise<T> {
  const name = intentFor(wish, options.organisation);
  try {
    const data = await command<T>('POST', path, { ...options, body, idempotencyKey: keyFor(name, body) });
    settle(name);
    return data;
  } catch (error) {
    // Refused for who is signed in now: that says nothing of what an earlier try did.
    if (!isTransient(error) && !hasStatus(error, 401)) settle(name);
    throw error;
  }
}

// crypto.randomUUID exists only on secure origins; a node in one's own network may be plain http.
export function newKey(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  return Array.from(bytes, (b) => b.toString(16).padStart(2, '0')).join('');
}
