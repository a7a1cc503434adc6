// A waiting room may hold far more visitors than the shop has event streams. So its pages open no
// stream, and poll everything at about the pace that the room asks for.
import { useEffect, useSyncExternalStore } from 'react';

let pace_ms: number | undefined;
const listeners = new Set<() => void>();

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

function setPace(ms: number | undefined): void {
  pace_ms = ms;
  for (const listener of listeners) listener();
}

/** Says that the page has a waiting room, and the least time between its polls. */
export function useCrowd(ms: number): void {
  useEffect(() => {
    setPace(ms);
    return () => setPace(undefined);
  }, [ms]);
}

export const useIsInCrowd = (): boolean => useSyncExternalStore(subscribe, () => pace_ms !== undefined);

/** A new interval restarts a query's timer, so this changes only in whole steps of `usual_ms`. */
export const usePollInterval = (usual_ms: number): number => useSyncExternalStore(subscribe, () => usual_ms * Math.max(1, Math.floor((pace_ms ?? 0) / usual_ms)));
