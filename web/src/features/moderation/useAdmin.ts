import { type InfiniteData, useInfiniteQuery, type UseInfiniteQueryResult, useQuery, type UseQueryResult } from '@tanstack/react-query';
import { type Answer, send } from '@/lib/api';

const poll_ms = 5_000;

/** Polls a resource below /api/admin. */
export function useAdmin<T>(path: string, bearer: string): UseQueryResult<T> {
  return useQuery({
    queryKey: ['admin', path],
    queryFn: async ({ signal }) => (await send<T>('GET', `/api/admin/${path}`, { bearer, fresh: true, signal })).data,
    gcTime: 0,
    refetchInterval: poll_ms,
  });
}

/** Polls a list under /api/admin that comes in pages. */
export function useAdminList<Row>(path: string, token: string, limit: number): UseInfiniteQueryResult<InfiniteData<Answer<Row[]>>> {
  return useInfiniteQuery({
    queryKey: ['admin', path],
    queryFn: ({ pageParam, signal }) => send<Row[]>('GET', pageParam, { bearer: token, fresh: true, signal }),
    initialPageParam: `/api/admin/${path}?limit=${limit}`,
    getNextPageParam: (page) => page.rest,
    gcTime: 0,
    refetchInterval: poll_ms,
  });
}
