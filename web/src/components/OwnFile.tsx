// A link to a buyer's PDF. A guest's token must go in a header, which a link cannot send.
import { useMutation } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { guestToken } from '@/lib/guest';
import { ErrorNotice } from './Notice';

/** `orderId` names the order whose token a guest sends, if it is not the one whose page is open. */
export function OwnFile({ href, orderId, children }: { href: string; orderId?: string; children: ReactNode }): ReactNode {
  const { mutate, error } = useMutation({ mutationFn: async () => (await import('@/lib/download')).saveFile(href, { Authorization: `Bearer ${guestToken(orderId)}` }) });
  return (
    <>
      <a
        href={href}
        onClick={(event) => {
          if (!guestToken(orderId)) return;
          event.preventDefault();
          mutate();
        }}
      >
        {children}
      </a>
      <ErrorNotice error={error} />
    </>
  );
}
