// Exports as files.
import { t } from '@lingui/core/macro';
import { actsFor } from './actsFor';
import { ApiError, Unreachable } from './api';
import { languageHeader } from './language';
import type { ErrorEntry } from './schema';

const file_kept_ms = 60_000;

/** Where numbers have a decimal comma, spreadsheets expect semicolons. They follow the system, not the page. */
export const csvSeparator = (): string => ((0.5).toLocaleString().includes(',') ? 'semicolon' : 'comma');

async function fetchFile(path: string, headers: Record<string, string>): Promise<Blob> {
  try {
    const response = await fetch(path, { headers: { ...headers, ...languageHeader() }, cache: 'no-store' });
    if (response.ok) return await response.blob();
    const { errors = [{ message: t`Something went wrong here.` }] } = (await response.json()) as { errors?: ErrorEntry[] };
    throw new ApiError(response.status, errors, Number(response.headers.get('Retry-After')) * 1000 || 0);
  } catch (error) {
    throw error instanceof ApiError ? error : new Unreachable();
  }
}

/** Saves a file whose request must name the organisation in a header, which a link cannot do. */
export function download(path: string, name: string, user: string | null, organisation: string | undefined): Promise<void> {
  return saveFile(path, name, { ...actsFor(user), ...(organisation ? { 'Usher-Organisation': organisation } : {}) });
}

export async function saveFile(path: string, name: string, headers: Record<string, string>): Promise<void> {
  const href = URL.createObjectURL(await fetchFile(path, headers));
  Object.assign(document.createElement('a'), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), file_kept_ms);
}
