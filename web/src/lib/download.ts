// Exports as files.
import { t } from '@lingui/core/macro';
import { actsFor } from './actsFor';
import { ApiError, Unreachable } from './api';
import { languageHeader } from './language';
import type { ErrorEntry } from './schema';

const file_kept_ms = 60_000;

/** Where numbers have a decimal comma, spreadsheets expect semicolons. They follow the system, not the page. */
export const csvSeparator = (): string => ((0.5).toLocaleString().includes(',') ? 'semicolon' : 'comma');

/** The server names a file after what it is about. */
function nameIn({ headers }: Response): string {
  const disposition = headers.get('Content-Disposition') ?? '';
  const encoded = /filename\*=UTF-8''([^;]+)/i.exec(disposition)?.[1];
  return encoded ? decodeURIComponent(encoded) : (/filename="?([^";]+)/.exec(disposition)?.[1] ?? '');
}

async function fetchFile(path: string, headers: Record<string, string>): Promise<File> {
  try {
    const response = await fetch(path, { headers: { ...headers, ...languageHeader() }, cache: 'no-store' });
    if (response.ok) return new File([await response.blob()], nameIn(response), { type: response.headers.get('Content-Type') ?? '' });
    const { errors = [{ message: t`Something went wrong here.` }] } = (await response.json()) as { errors?: ErrorEntry[] };
    throw new ApiError(response.status, errors, Number(response.headers.get('Retry-After')) * 1000 || 0);
  } catch (error) {
    throw error instanceof ApiError ? error : new Unreachable();
  }
}

/** Saves a file whose request must name the organisation in a header, which a link cannot do. */
export function download(path: string, name: string, user: string | null, organisation: string | undefined): Promise<void> {
  return saveFile(path, { ...actsFor(user), ...(organisation ? { 'Usher-Organisation': organisation } : {}) }, name);
}

export async function saveFile(path: string, headers: Record<string, string>, name?: string): Promise<void> {
  const file = await fetchFile(path, headers);
  const href = URL.createObjectURL(file);
  Object.assign(document.createElement('a'), { href, download: name ?? file.name }).click();
  setTimeout(() => URL.revokeObjectURL(href), file_kept_ms);
}
