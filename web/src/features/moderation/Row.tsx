import type { ReactNode } from 'react';

export function Row({ text, details, children }: { text: string; details: (string | undefined)[]; children?: ReactNode }): ReactNode {
  return (
    <li>
      <bdi>{text}</bdi>
      <small>{details.filter(Boolean).join(' · ')}</small>
      {children}
    </li>
  );
}
