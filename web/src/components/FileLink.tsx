// A link to a PDF. It has a tab of its own, so that a refusal does not replace the page.
import type { ReactNode } from 'react';
import css from './controls.module.css';

export function FileLink({ href, asButton = false, children }: { href: string; asButton?: boolean; children: ReactNode }): ReactNode {
  return (
    <a href={href} target="_blank" rel="noreferrer" className={asButton ? `${css.button} ${css.plain}` : undefined}>
      {children}
    </a>
  );
}
