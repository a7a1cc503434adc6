// What the browser's tab says. A page's own (components/Page.tsx) is set first, in a layout effect:
// a part of the page that knows better comes after it.
import { useEffect } from 'react';
import { shopName } from './shop';

export function setDocumentTitle(title: string): void {
  document.title = `${title} · ${shopName()}`;
}

export function useDocumentTitle(title: string | null | undefined): void {
  useEffect(() => {
    if (title) setDocumentTitle(title);
  }, [title]);
}
