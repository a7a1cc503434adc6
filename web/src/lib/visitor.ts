// Queueing and ordering without an account. The token is kept, because a place in a queue belongs to it.
import { command, hasStatus } from './api';
import { readStored, removeStored, writeStored } from './storage';

const storage_name = 'usher:visitor';
const queued_name = 'usher:queued';

async function newToken(): Promise<string> {
  const { token } = await command<{ token: string }>('POST', '/api/guests', {});
  writeStored('local', storage_name, token);
  return token;
}

export async function asVisitor<T>(request: (bearer: string) => Promise<T>): Promise<T> {
  try {
    return await request(readStored<string>('local', storage_name) ?? (await newToken()));
  } catch (error) {
    if (!hasStatus(error, 401)) throw error;
    return request(await newToken());
  }
}

export const hasQueuedAsVisitor = (showId: string): boolean => readStored<string>('local', queued_name) === showId;
export const queueAsVisitor = (showId: string): void => writeStored('local', queued_name, showId);
export const stopQueueingAsVisitor = (): void => removeStored('local', queued_name);

/** Whoever has joined the show's waiting room as a visitor keeps that place after signing in. */
export const queuedVisitor = (showId: string): string | undefined => (hasQueuedAsVisitor(showId) && readStored<string>('local', storage_name)) || undefined;
