import { useQuery, type UseQueryResult } from '@tanstack/react-query';
import { send } from '@/lib/api';

export const poll_ms = 5_000;

/** Polls a resource below /api/admin. */
export function useAdmin<T>(path: string, bearer: string): UseQueryResult<T> {
  return useQuery({
    queryKey: ['admin', path],
    queryFn: async ({ signal }) => (await send<T>('GET', `/api/admin/${path}`, { bearer, fresh: true, signal })).data,
    gcTime: 0,
    refetchInterval: poll_ms,
  });
}
