// The halls that an organisation has saved.
import { t } from '@lingui/core/macro';
import type { UseQueryResult } from '@tanstack/react-query';
import { ApiError, send } from '@/lib/api';
import { newKey } from '@/lib/intent';
import { type Schemas, useOwn } from '@/lib/office';
import { showKey } from '../api';
import { unpack } from '../map/hall';
import type { Drawing } from './drawing';
import { drawingOf, fileOf } from './planFile';

export type SavedHall = Schemas['Hall'];

export const halls_key = showKey('halls');

export const useHalls = (): UseQueryResult<SavedHall[]> => useOwn(halls_key, '/api/halls');

export const drawingIn = ({ plan, seatKinds }: SavedHall): Drawing =>
  plan ? drawingOf(unpack(plan, seatKinds), false) : [];

export const newHallId = (): string => newKey().slice(0, 24);

/** Without a `tag` it replaces whatever is stored. */
export async function saveHall(
  { id, name, tag }: { id: string; name: string; tag?: string },
  drawing: Drawing,
  organisation: string | undefined,
): Promise<SavedHall> {
  if (name.trim() === '')
    throw new ApiError(400, [{ field: 'name', message: t`Enter a name.` }], 0);
  const query = new URLSearchParams({ name, ...(tag === undefined ? {} : { replaces: tag }) });
  const body = fileOf(drawing);
  return (await send<SavedHall>('PUT', `/api/halls/${id}?${query}`, { body, organisation })).data;
}
