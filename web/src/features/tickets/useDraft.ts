// What somebody has typed for sale. It is kept in this tab, for whoever typed it and their organisation: the page may be loaded
// again, and a session may end before it is sent.
import { useState } from 'react';
import { useSeller } from '@/lib/seller';
import { useCurrentUser } from '@/lib/session';
import { readStored, removeStored, writeStored } from '@/lib/storage';

export interface Draft<T> {
  typed: T | null;
  keep: (typed: T) => void;
  drop: () => void;
  forget: () => void; // it has been sent: what is on the page stays there until one is led away
}

export function useDraft<T>(of: string): Draft<T> {
  const name = `usher:draft:${useCurrentUser()?.id}:${useSeller().id}:${of}`;
  const [typed, setTyped] = useState(() => readStored<T>('session', name));
  const forget = () => removeStored('session', name);
  return {
    typed,
    keep: (next) => {
      writeStored('session', name, next);
      setTyped(next);
    },
    drop: () => {
      forget();
      setTyped(null);
    },
    forget,
  };
}
