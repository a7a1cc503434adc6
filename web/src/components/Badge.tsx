// A state in a word or two.
import type { ReactNode } from 'react';
import css from './Badge.module.css';

export type BadgeTone = 'good' | 'wait' | 'bad' | 'plain';

export function Badge({ tone, children }: { tone: BadgeTone; children: ReactNode }): ReactNode {
  return (
    <span className={css.badge} data-tone={tone}>
      {children}
    </span>
  );
}
