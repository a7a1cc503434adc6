// Saves the user's data as one file. The server sends a large account in parts.
import { type Answer, isTransient, send, waitAfter } from '@/lib/api';

type Part = Record<string, unknown>;

const file_name = 'usher-account.json';
const tries_max = 5;
const retry_ms = 1_000;
const file_kept_ms = 60_000;

// Downloads are rate limited, so a long export has to wait now and then.
async function readPart(path: string, user: string | undefined): Promise<Answer<Part>> {
  for (let tries = 1; ; ++tries) {
    try {
      return await send<Part>('GET', path, { own: true, fresh: true, actsFor: user });
    } catch (error) {
      if (!isTransient(error) || tries === tries_max) throw error;
      await new Promise((resolve) => setTimeout(resolve, waitAfter(error, retry_ms)));
    }
  }
}

/** Lists are joined. Any other field has its value from the last part, whose `truncated` is false. */
async function readAll(user: string | undefined): Promise<Part> {
  const whole: Part = {};
  for (let path: string | null = '/api/users/me/export'; path; ) {
    const { data, rest }: Answer<Part> = await readPart(path, user);
    for (const [name, value] of Object.entries(data)) {
      const before = whole[name];
      whole[name] = Array.isArray(before) ? before.concat(value) : value;
    }
    path = rest;
  }
  return whole;
}

export async function exportAccount(user: string | undefined): Promise<void> {
  const href = URL.createObjectURL(new Blob([JSON.stringify(await readAll(user))], { type: 'application/json' }));
  Object.assign(document.createElement('a'), { href, download: file_name }).click();
  setTimeout(() => URL.revokeObjectURL(href), file_kept_ms);
}
