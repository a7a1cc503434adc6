// Queueing and ordering without an account. The token is kept, because a place in a queue belongs to it.
import { command, hasStatus } from './api';
import { readStored, writeStored } from './storage';

const storage_name = 'usher:visitor';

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
