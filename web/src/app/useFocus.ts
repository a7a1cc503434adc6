// Where the keyboard is. It is never nowhere: what has the focus may vanish (a button, with what it
// did), and then a browser drops it at the top of the document without a word.
import { useEffect, useRef } from 'react';

const kind = '[data-outcome]';
let isAwaited = false; // the heading of a page that is still on its way

function focusHeading(): void {
  const found = document.querySelector<HTMLElement>('main h1') ?? document.querySelector<HTMLElement>('main');
  found?.focus({ preventScroll: true });
  isAwaited = found?.tagName === 'MAIN';
}

/** After following a link the new page's heading has the focus, as after a real page load: once there is one. */
export function useFocusOnNavigation(path: string): void {
  const before = useRef(path);
  useEffect(() => {
    if (before.current === path) return;
    before.current = path;
    focusHeading();
  }, [path]);
}

/** What had the focus is gone: it goes to what came in its place ([data-outcome]), else to the heading. */
export function useFocusKept(): void {
  useEffect(() => {
    let last: Element | null = null;
    const isNowhere = () => document.activeElement === null || document.activeElement === document.body;
    const enter = (event: FocusEvent) => (last = event.target instanceof Element ? event.target : null);
    // Clicked beside everything: the person has left it, and it stays where it is.
    const leave = () => queueMicrotask(() => last?.isConnected && isNowhere() && (last = null));
    const watch = new MutationObserver((changes) => {
      if (isAwaited) {
        if (document.activeElement?.tagName === 'MAIN') focusHeading();
        else isAwaited = false; // the person has gone on
      }
      if (!last || last.isConnected) return;
      last = null;
      if (!isNowhere()) return;
      const came = changes.flatMap(({ addedNodes }) => [...addedNodes]).filter((node) => node instanceof HTMLElement);
      const parts = came.filter((node) => !node.querySelector('h1')); // a whole page's heading says what it is
      const outcome = parts.map((node) => (node.matches(kind) ? node : node.querySelector<HTMLElement>(kind))).find((node) => node?.isConnected);
      if (outcome) outcome.focus();
      else focusHeading();
    });
    watch.observe(document.body, { childList: true, subtree: true });
    document.addEventListener('focusin', enter);
    document.addEventListener('focusout', leave);
    return () => {
      watch.disconnect();
      document.removeEventListener('focusin', enter);
      document.removeEventListener('focusout', leave);
    };
  }, []);
}
