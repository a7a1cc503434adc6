// Sends a file of seats, or a picture. It uses XMLHttpRequest, because fetch reports no upload progress.
import { t } from '@lingui/core/macro';
import { ApiError, Unreachable } from '@/lib/api';
import type { ErrorEntry } from '@/lib/schema';

const file_bytes_max = 96 * 1024 * 1024;
const upload_ms_max = 600_000;

export const isPlan = async (file: File) => /\.json$/i.test(file.name) || /^\s*\{/.test(await file.slice(0, 100).text());

export async function upload<T>(path: string, file: File, onProgress: (share: number) => void): Promise<T> {
  if (file.size > file_bytes_max) throw new Error(t`The file is larger than 96 MiB.`);
  return putFile(path, file, (await isPlan(file)) ? 'application/json' : 'text/csv', onProgress);
}

export async function putFile<T>(path: string, file: File, type: string, onProgress: (share: number) => void): Promise<T> {
  const request = new XMLHttpRequest();
  request.open('PUT', path);
  request.setRequestHeader('Content-Type', type);
  request.responseType = 'json';
  request.timeout = upload_ms_max;
  request.upload.onprogress = ({ loaded, total }) => onProgress(loaded / Math.max(1, total));
  onProgress(0);
  await new Promise((resolve) => {
    request.onloadend = resolve;
    request.send(file);
  });
  const body = request.response as (T & { errors?: ErrorEntry[] }) | null;
  if (!body) throw new Unreachable();
  if (request.status !== 200) throw new ApiError(request.status, body.errors ?? [], 0);
  return body;
}
