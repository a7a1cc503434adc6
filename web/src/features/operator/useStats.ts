// Asks the node for its figures every second, and keeps the last two minutes.
import { useEffect, useState } from 'react';
import { hasCode, hasStatus, isTransient, send } from '@/lib/api';
import type { Stats } from '@/lib/schema';
import { type Sample, samples_max } from './samples';

const period_ms = 1_000;
export const patience_ms = 3_000; // a node that hangs must not look as it did last

export type StatsState = 'asking' | 'ok' | 'refused' | 'blocked' | 'away';

export function useStats(token: string): { state: StatsState; samples: Sample[] } {
  const [state, setState] = useState<StatsState>('asking');
  const [samples, setSamples] = useState<Sample[]>([]);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const stop = new AbortController();
    const ask = async () => {
      try {
        const { data } = await send<Stats>('GET', '/api/admin/stats', { bearer: token, fresh: true, patience_ms, signal: stop.signal });
        const sample = { at_ms: Date.parse(data.serverTime), stats: data };
        setSamples((kept) => [...kept, sample].slice(-samples_max));
        setState('ok');
      } catch (error) {
        if (stop.signal.aborted) return;
        // Asking again would not help, nor with a token that no header can hold.
        if (!isTransient(error)) return setState(hasStatus(error, 403) && !hasCode(error, 'second_factor_missing') ? 'blocked' : 'refused');
        setState('away');
      }
      if (!stop.signal.aborted) timer = setTimeout(() => void ask(), period_ms);
    };
    void ask();
    return () => {
      stop.abort();
      clearTimeout(timer);
    };
  }, [token]);
  return { state, samples };
}
