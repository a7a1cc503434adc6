// Requests about the seller's codes.
import type { UseQueryResult } from '@tanstack/react-query';
import { command } from '@/lib/api';
import { newKey, once } from '@/lib/intent';
import { keys } from '@/lib/keys';
import { type Pages, type Schemas, useOwn, useOwnPages } from '@/lib/office';

export type Code = Schemas['Code'];
export type CodeBody = Schemas['CodeForm'];
export type Scope = Schemas['Show'] | Schemas['Production'];

export const codes_key = [...keys.shows, 'codes'];
const poll_ms = 15_000;
const codes_per_page = 50;

export const useCodes = (): Pages<Code> => useOwnPages<Code>(codes_key, `/api/codes?limit=${codes_per_page}`, poll_ms);

/** The buyers' page of the show or production that a code is for. A code for all shows has none. */
export function pageOf({ showId, productionId }: Pick<CodeBody, 'showId' | 'productionId'>): string | undefined {
  if (showId) return `/shows/${showId}`;
  return productionId ? `/productions/${productionId}` : undefined;
}

export const useScope = (page: string | undefined): UseQueryResult<Scope> => useOwn<Scope>(keys.shows, page && `/api${page}`);

export const createCode = (body: CodeBody, organisation: string | undefined): Promise<Code> => once<Code>('code', '/api/codes', body, { organisation });

export const editCode = ({ id }: Code, body: CodeBody): Promise<Code> => command<Code>('PUT', `/api/codes/${id}`, { body, idempotencyKey: newKey() });
