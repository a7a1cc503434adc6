// The unpaid orders of a show, which its seller and the operator can end.
import { plural, t } from '@lingui/core/macro';
import { useInfiniteQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { CommandForm } from '@/components/CommandForm';
import { ErrorNotice } from '@/components/Notice';
import { Section } from '@/components/Page';
import { announce } from '@/lib/announce';
import { send } from '@/lib/api';
import type { paths } from '@/lib/api-types';
import { formatDateTime } from '@/lib/format';
import { keys } from '@/lib/keys';
import css from './holds.module.css';

type Hold = paths['/api/shows/{id}/holds']['get']['responses'][200]['content']['application/json'][number];

const poll_ms = 10_000;
const holds_per_page = 20;
const reasonField = () => ({ name: 'reason', label: t`Reason`, hint: t`Kept in the audit log.`, autoComplete: 'off' });

/** With `bearer` it acts as the operator, who gives a reason. */
function useEndHold(bearer?: string): (orderId: string, reason?: string) => Promise<void> {
  const client = useQueryClient();
  return async (orderId, reason = '') => {
    try {
      await send('DELETE', `/api/orders/${orderId}/hold`, bearer ? { bearer, own: false, body: { reason } } : {});
    } finally {
      void client.invalidateQueries({ queryKey: keys.shows });
    }
  };
}

export function SellerHolds({ showId }: { showId: string }): ReactNode {
  return (
    <Section title={t`Unpaid reservations`}>
      <HoldList showId={showId} />
    </Section>
  );
}

export function HoldList({ showId, bearer }: { showId: string; bearer?: string }): ReactNode {
  const list = useInfiniteQuery({
    queryKey: [...keys.shows, showId, 'holds', bearer !== undefined],
    queryFn: ({ pageParam, signal }) => send<Hold[]>('GET', pageParam, { bearer, own: !bearer, fresh: true, signal }),
    initialPageParam: `/api/shows/${showId}/holds?limit=${holds_per_page}`,
    getNextPageParam: (page) => page.rest,
    gcTime: 0,
    refetchInterval: poll_ms,
  });
  const holds = list.data?.pages.flatMap((page) => page.data);
  if (!holds) return <ErrorNotice error={list.failureReason} />;
  if (holds.length === 0) return <p className="soft">{t`There are no unpaid reservations.`}</p>;
  return (
    <>
      <ul className={css.holds}>
        {holds.map((hold) => (
          <HoldRow key={hold.orderId} hold={hold} bearer={bearer} />
        ))}
      </ul>
      {list.hasNextPage && (
        <Button busy={list.isFetchingNextPage} onClick={() => void list.fetchNextPage()}>
          {t`Show more`}
        </Button>
      )}
    </>
  );
}

// The first button only opens the form, so a double click ends nothing.
function HoldRow({ hold: { orderId, userId, quantity, expiresAt }, bearer }: { hold: Hold; bearer: string | undefined }): ReactNode {
  const [isOpen, setOpen] = useState(false);
  const endHold = useEndHold(bearer);
  const end = async ({ reason }: Record<string, string>): Promise<void> => {
    await endHold(orderId, reason);
    announce(t`The reservation has ended.`);
  };
  return (
    <li>
      <p>
        <span>{t`${plural({ count: quantity }, { one: '# place', other: '# places' })} until ${{ until: formatDateTime(new Date(expiresAt)) }}`}</span>
        <small>{t`Order ${{ order: orderId }} · Buyer ${{ user: userId }}`}</small>
      </p>
      <Button aria-expanded={isOpen} aria-label={t`End the reservation of order ${{ order: orderId }}`} onClick={() => setOpen(!isOpen)}>
        {t`End the reservation…`}
      </Button>
      {isOpen && (
        <div className={css.confirm}>
          <p>{t`The unpaid order is cancelled, its places are released, and the buyer is told.`}</p>
          <CommandForm label={t`Cancel this order`} look="danger" fields={bearer ? [reasonField()] : []} run={end} />
        </div>
      )}
    </li>
  );
}
