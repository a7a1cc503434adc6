// Puts errors at the fields of a form where the server names none.
import { ApiError } from './api';
import type { ErrorCode } from './schema';

/** The same error, with `field` in the entries that have one of these codes and no field. */
export function atField(error: unknown, field: string, codes: ErrorCode[]): unknown {
  if (!(error instanceof ApiError)) return error;
  const entries = error.errors.map((entry) => (!entry.field && codes.some((code) => code === entry.code) ? { ...entry, field } : entry));
  return new ApiError(error.status, entries, error.retryAfterMs);
}

/** A fault that the page has found itself, in the form of the server's. */
export const refusal = (field: string, message: string): ApiError => new ApiError(400, [{ field, message }], 0);
