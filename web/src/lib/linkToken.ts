// Moves the token of a private link out of the address bar, before the page reads anything with it.
import { useEffect, useState } from 'react';

/** Returns whether the page was opened by such a link. */
export function useLinkToken(name: string, keep: (token: string) => void): boolean {
  const [isOpened] = useState(() => {
    const token = new URLSearchParams(window.location.hash.slice(1)).get(name);
    if (!token) return false;
    keep(token);
    return true;
  });
  // React may discard a first render and repeat it, so the fragment stays until one is committed.
  useEffect(() => {
    if (isOpened) window.history.replaceState(window.history.state, '', window.location.pathname);
  }, [isOpened]);
  // Another link to the same page changes only the fragment.
  useEffect(() => {
    const reload = (): unknown => window.location.hash.startsWith(`#${name}=`) && window.location.reload();
    window.addEventListener('hashchange', reload);
    return () => window.removeEventListener('hashchange', reload);
  }, [name]);
  return isOpened;
}
