// Requests about an organisation's name, members, invitations and API keys.
import { useQuery, useQueryClient, type UseQueryResult } from '@tanstack/react-query';
import { command, send } from '@/lib/api';
import type { components } from '@/lib/api-types';
import { newKey, once } from '@/lib/intent';
import { organisations_key } from '@/lib/organisations';
import { useSeller } from '@/lib/seller';
import { useCurrentUser } from '@/lib/session';

export type Team = components['schemas']['OrganisationDetails'];
export type ApiKey = components['schemas']['ApiKey'];

export const pathOf = (id: string): string => `/api/organisations/${encodeURIComponent(id)}`;

export function useTeam(): UseQueryResult<Team> {
  const { id } = useSeller();
  return useQuery({
    queryKey: ['team', useCurrentUser()?.id, id],
    queryFn: async ({ signal }) => (await send<Team>('GET', pathOf(id), { own: true, fresh: true, signal })).data,
    staleTime: 0,
    gcTime: 0,
    refetchOnWindowFocus: true,
  });
}

type Change = <T>(method: 'POST' | 'PUT' | 'DELETE', below: string, body?: object) => Promise<T>;

/** Sends a command to a path below the chosen organisation, and then reads what it may have changed. */
export function useChange(): Change {
  const client = useQueryClient();
  const { id } = useSeller();
  return async <T>(method: Parameters<Change>[0], below: string, body?: object): Promise<T> => {
    const path = pathOf(id) + below;
    try {
      return await (method === 'POST' ? once<T>(path, path, body ?? {}) : command<T>(method, path, { body, idempotencyKey: newKey() }));
    } finally {
      void client.invalidateQueries({ queryKey: organisations_key });
      void client.invalidateQueries({ queryKey: ['team'] });
    }
  };
}
