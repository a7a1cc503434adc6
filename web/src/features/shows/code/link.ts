// A link carries a code in its fragment, which reaches no server and no log.
import { useSyncExternalStore } from 'react';

const linkedCode = (): string => new URLSearchParams(window.location.hash.slice(1)).get('code') ?? '';

function subscribe(listener: () => void): () => void {
  window.addEventListener('hashchange', listener);
  return () => window.removeEventListener('hashchange', listener);
}

/** Empty if the address has none. */
export const useLinkedCode = (): string => useSyncExternalStore(subscribe, linkedCode);

export const withCode = (path: string, code: string | undefined): string => (code ? `${path}#code=${encodeURIComponent(code)}` : path);
