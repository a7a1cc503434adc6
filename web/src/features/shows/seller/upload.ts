// Sends a file of seats.
import { t } from '@lingui/core/macro';
import { putFile } from '@/lib/putFile';

const file_bytes_max = 96 * 1024 * 1024;

export const isPlan = async (file: File) => /\.json$/i.test(file.name) || /^\s*\{/.test(await file.slice(0, 100).text());

export async function upload<T>(path: string, file: File, onProgress: (share: number) => void): Promise<T> {
  if (file.size > file_bytes_max) throw new Error(t`The file is larger than 96 MiB.`);
  return putFile(path, file, { 'Content-Type': (await isPlan(file)) ? 'application/json' : 'text/csv' }, onProgress);
}
