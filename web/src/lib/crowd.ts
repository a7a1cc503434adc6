// A waiting room may hold far more visitors than the shop has event streams. So its pages open no
// stream, and poll everything else less often than the room.
import { useEffect, useSyncExternalStore } from 'react';
import { useLocation } from './router';

let pace_ms: number | undefined;
let hasQueued = false;
const listeners = new Set<() => void>();

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

function setPace(ms: number | undefined): void {
  pace_ms = ms;
  hasQueued = true;
  for (const listener of listeners) listener();
}

/** Says that the page has a waiting room, and the least time between its polls. */
export function useCrowd(ms: number): void {
  useEffect(() => {
    setPace(ms);
    return () => setPace(undefined);
  }, [ms]);
}

/** The crowd moves on from the room to the pages of its orders, which poll by themselves. */
export function useIsInCrowd(): boolean {
  const isAtOrder = useLocation().path.startsWith('/orders/');
  return useSyncExternalStore(subscribe, () => pace_ms !== undefined || (hasQueued && isAtOrder));
}

/** A new interval restarts a query's timer, so this changes only in whole steps of `usual_ms`. */
export const usePollInterval = (usual_ms: number): number => useSyncExternalStore(subscribe, () => usual_ms * Math.max(1, Math.floor((pace_ms ?? 0) / usual_ms)));
