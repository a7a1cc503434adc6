// The server refuses times in the wrong order without naming a field. The form marks one.
import { ApiError } from '@/lib/api';

const fields: Record<string, string> = {
  'The show must end after it starts': 'endsAt',
  'The doors must not open after the show starts': 'doorsAt',
  'The sale must open before it closes': 'saleOpensAt',
};

export function withTimeFields(error: unknown): unknown {
  if (!(error instanceof ApiError)) return error;
  return new ApiError(error.status, error.errors.map((entry) => ({ ...entry, field: entry.field ?? fields[entry.message] })), 0);
}

/** A time that occurs twice needs its UTC offset, which the browser's picker cannot hold. */
export function timeInputType(value: string, errors: string[]): 'text' | 'datetime-local' {
  return /T.*[+Z-]/.test(value + errors.map((message) => /T\d\S+/.exec(message)).join()) ? 'text' : 'datetime-local';
}
