// The code that a buyer uses for a show. It survives a reload and the detour to sign in.
import { useQuery } from '@tanstack/react-query';
import { useEffect, useMemo, useState } from 'react';
import { isTransient, send } from '@/lib/api';
import { readStored, removeStored, writeStored } from '@/lib/storage';
import { type Show, showKey } from '../api';
import { useLinkedCode } from './link';

export interface CodeUse {
  /** As the buyer sees it: with `code` and its categories while a code is accepted. */
  show: Show;
  text: string; // empty without a code
  error: unknown;
  isChecking: boolean;
  /** An empty text removes the code. */
  apply: (text: string) => void;
}

const refresh_ms = 15_000; // the live availability leaves hidden categories out

export function useCode(show: Show): CodeUse {
  const storageName = `usher:code:${show.id}`;
  const linked = useLinkedCode();
  const [stored, setStored] = useState(() => readStored<string>('session', storageName) ?? '');
  const text = linked || stored;
  const { data, error, isFetching, refetch } = useQuery({
    queryKey: showKey(show.id, 'code', text),
    queryFn: async ({ signal }) => (await send<Show>('POST', `/api/shows/${show.id}/code`, { body: { code: text }, own: false, signal })).data,
    enabled: text !== '',
    gcTime: 0,
    // The server counts wrong codes, so only one that it has accepted is sent again unasked.
    retry: false,
    refetchOnReconnect: false,
    refetchInterval: ({ state }) => state.data !== undefined && (!state.error || isTransient(state.error)) && refresh_ms,
  });
  const isRefused = error !== null && !isTransient(error);
  const accepted = isRefused ? undefined : data;
  const isOutdated = accepted !== undefined && accepted.version < show.version;
  useEffect(() => {
    if (isOutdated) void refetch();
  }, [isOutdated, show.version, refetch]);
  useEffect(() => (text && !isRefused ? writeStored('session', storageName, text) : removeStored('session', storageName)), [storageName, text, isRefused]);

  const apply = (next: string): void => {
    if (next && next === text) return void refetch();
    // The link's code would otherwise come back with a reload.
    if (linked) window.history.replaceState(null, '', window.location.pathname + window.location.search);
    setStored(next);
    if (linked) window.dispatchEvent(new Event('hashchange'));
  };
  const seen = useMemo(() => (accepted ? { ...show, code: accepted.code, categories: accepted.categories } : show), [show, accepted]);
  return { show: seen, text, error: accepted ? null : error, isChecking: isFetching, apply };
}
