// Cancels an unpaid order.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { ErrorNotice } from '@/components/Notice';
import { announce } from '@/lib/announce';
import { keys } from '@/lib/keys';
import type { Order } from '@/lib/schema';
import { cancelOrder } from './api';
import css from './OrderView.module.css';

// There is no way back: others may have the ticket at once. So it takes two clicks, and the second of a
// double click keeps it.
export function LetGo({ order }: { order: Order }): ReactNode {
  const client = useQueryClient();
  const {
    mutate,
    error,
    isPending: busy,
  } = useMutation({
    mutationFn: () => cancelOrder(order),
    onSettled: () => client.invalidateQueries({ queryKey: keys.orders }),
  });
  const [isAsked, setAsked] = useState(false);
  const ask = (): void => {
    setAsked(!isAsked);
    announce(isAsked ? '' : t`This ends your reservation at once, so that others can order.`);
  };
  return (
    <>
      <ErrorNotice outcome error={error} />
      <div className={css.letGo}>
        {!busy && (
          <Button look={isAsked ? 'plain' : 'danger'} onClick={ask}>
            {isAsked ? t`Keep it` : t`Let it go`}
          </Button>
        )}
        {isAsked && (
          <Button look="danger" busy={busy} onClick={() => mutate()}>
            {busy ? t`Letting it go…` : t`Yes, let it go`}
          </Button>
        )}
        <span className="soft">{t`This ends your reservation at once, so that others can order.`}</span>
      </div>
    </>
  );
}
