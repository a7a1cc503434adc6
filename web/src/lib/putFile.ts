// Sends a file. It uses XMLHttpRequest, because fetch reports no upload progress.
import { ApiError, Unreachable } from './api';
import { languageHeader } from './language';
import type { ErrorEntry } from './schema';

const upload_ms_max = 600_000;

export async function putFile<T>(path: string, file: File, headers: Record<string, string>, onProgress: (share: number) => void): Promise<T> {
  const request = new XMLHttpRequest();
  request.open('PUT', path);
  for (const header of Object.entries({ ...headers, ...languageHeader() })) request.setRequestHeader(...header);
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
