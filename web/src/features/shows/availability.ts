// Polls what is free. After the first response the server sends only the changes.
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import { hasStatus, send } from '@/lib/api';
import { usePollInterval } from '@/lib/crowd';
import { type AvailabilityUpdate, type Show, showKey } from './api';

export interface Availability extends AvailabilityUpdate {
  bits: Uint8Array;
}

const poll_ms = 1_000;
const idle_poll_ms = 5_000;

export const isSet = (bits: Uint8Array, seat: number): boolean => ((bits[seat >> 3] ?? 0) & (1 << (seat & 7))) !== 0;

export function applyUpdate(before: Uint8Array, { free, changes = [] }: Pick<AvailabilityUpdate, 'free' | 'changes'>): Uint8Array {
  if (free !== undefined) return Uint8Array.from(atob(free), (byte) => byte.charCodeAt(0));
  if (changes.length === 0) return before;
  const bits = before.slice();
  let start = 0;
  for (const [run, length] of changes.entries()) {
    if (run % 2 === 1) for (let seat = start; seat < start + length; ++seat) bits[seat >> 3] = (bits[seat >> 3] ?? 0) ^ (1 << (seat & 7));
    start += length;
  }
  return bits;
}

/** Also reloads the show when it has changed. Components that use it together share their requests. */
export function useAvailability(show: Show, pace: 'live' | 'idle'): Availability | undefined {
  const client = useQueryClient();
  const queryKey = ['availability', show.id];
  const { data, error } = useQuery({
    queryKey,
    queryFn: async ({ signal }): Promise<Availability> => {
      const known = client.getQueryData<Availability>(queryKey);
      const path = `/api/shows/${show.id}/availability?since=${known?.cursor ?? ''}`;
      const update = (await send<AvailabilityUpdate>('GET', path, { signal, fresh: true })).data;
      return { ...update, bits: applyUpdate(known?.bits ?? new Uint8Array(), update) };
    },
    enabled: show.status !== 'draft' && show.status !== 'cancelled',
    refetchInterval: usePollInterval(pace === 'live' ? poll_ms : idle_poll_ms),
    staleTime: 0,
  });
  const news = hasStatus(error, 404) ? 'gone' : data && (data.version > show.version || data.status !== show.status) && `${data.version} ${data.status}`;
  useEffect(() => {
    if (news) void client.invalidateQueries({ queryKey: showKey(show.id), exact: true }, { cancelRefetch: false });
  }, [client, show.id, news]);
  return data;
}
