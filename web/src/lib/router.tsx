// A small router on the History API: one path, a few patterns, links that are plain links.
import {
  type AnchorHTMLAttributes,
  type MouseEvent,
  type ReactNode,
  useEffect,
  useSyncExternalStore,
} from 'react';

const changed = 'usher:navigated';

function subscribe(listener: () => void): () => void {
  window.addEventListener('popstate', listener);
  window.addEventListener(changed, listener);
  return () => {
    window.removeEventListener('popstate', listener);
    window.removeEventListener(changed, listener);
  };
}

const currentUrl = () => window.location.pathname + window.location.search;

/** Where the page is. Two slashes are one: somebody has put a link together from parts. */
export function useLocation(): { path: string; search: URLSearchParams } {
  const url = new URL(window.location.origin + useSyncExternalStore(subscribe, currentUrl));
  return { path: url.pathname.replace(/\/+/g, '/').replace(/(.)\/$/, '$1'), search: url.searchParams };
}

export function navigate(to: string, options: { replace?: boolean; state?: object } = {}): void {
  const before = window.location.pathname;
  if (options.replace) window.history.replaceState(options.state ?? null, '', to);
  else if (to !== currentUrl()) window.history.pushState(options.state ?? null, '', to);
  window.dispatchEvent(new Event(changed));
  if (!options.replace || window.location.pathname !== before) window.scrollTo(0, 0); // also where one is already
}

interface LinkProps extends AnchorHTMLAttributes<HTMLAnchorElement> {
  to: string;
  children: ReactNode;
}

export function Link({ to, onClick, children, ...rest }: LinkProps) {
  const follow = (event: MouseEvent<HTMLAnchorElement>) => {
    onClick?.(event);
    const plain = event.button === 0 && !event.metaKey && !event.ctrlKey && !event.shiftKey && !event.altKey;
    if (event.defaultPrevented || !plain) return;
    event.preventDefault();
    navigate(to);
  };
  return (
    <a href={to} onClick={follow} {...rest}>
      {children}
    </a>
  );
}

/** "/tickets/:id" against a path: its parameters, or null. They are ids, which the server writes in lower case. */
export function match(pattern: string, path: string): Record<string, string> | null {
  const wanted = pattern.split('/');
  const given = path.split('/');
  if (wanted.length !== given.length) return null;
  const found: Record<string, string> = {};
  for (const [i, part] of wanted.entries()) {
    const value = given[i] ?? '';
    if (part.startsWith(':') && value !== '') found[part.slice(1)] = value.toLowerCase();
    else if (part.toLowerCase() !== value.toLowerCase()) return null; // as the server has it
  }
  return found;
}

export function Redirect({ to }: { to: string }) {
  useEffect(() => navigate(to, { replace: true }), [to]);
  return null;
}

export const operatorsOrderPage = (orderId: string): string => `/operator?tab=orders&order=${orderId}`;

/** Where to come back to after signing in; only within this page, and not to sign out again. */
export function safeReturn(to: string | null): string {
  return to !== null && /^\/(?![/\\\s]|.*auth\/)/i.test(to) ? to : '/';
}

/** Where one signs in, or up, and comes back from to what is shown now. */
export function wayIn(how: 'signin' | 'signup' | 'link' = 'signin'): string {
  const { pathname, search } = window.location;
  const to = safeReturn(new URLSearchParams(search).get('to') ?? pathname + search);
  return `/auth/${how}${to === '/' ? '' : `?to=${to.replace(/[%&+]/g, encodeURIComponent)}`}`;
}
