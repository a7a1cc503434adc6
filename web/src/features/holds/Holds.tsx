// The unpaid orders of a show, which its seller and the operator can end.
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
import { idIn } from '@/lib/idIn';
import { keys } from '@/lib/keys';
import css from './holds.module.css';
import { words } from './texts';

type Hold = paths['/api/shows/{id}/holds']['get']['responses'][200]['content']['application/json'][number];

const poll_ms = 10_000;
const holds_per_page = 20;
const reason_field = { name: 'reason', label: words.operator.reason, hint: words.operator.reasonHint, autoComplete: 'off' };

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
    <Section title={words.title}>
      <HoldList showId={showId} />
    </Section>
  );
}

export function OperatorHolds({ token }: { token: string }): ReactNode {
  const [showId, setShowId] = useState<string>();
  const endHold = useEndHold(token);
  return (
    <Section title={words.title}>
      <CommandForm label={words.operator.list} look="plain" fields={[{ name: 'show', label: words.operator.show }]} run={({ show = '' }) => Promise.resolve(setShowId(idIn(show)))} />
      {showId && <HoldList key={showId} showId={showId} bearer={token} />}
      <CommandForm
        label={words.operator.end}
        look="danger"
        fields={[{ name: 'order', label: words.operator.order }, reason_field]}
        run={({ order = '', reason }) => endHold(idIn(order), reason)}
        done={words.done}
      />
    </Section>
  );
}

function HoldList({ showId, bearer }: { showId: string; bearer?: string }): ReactNode {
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
  if (holds.length === 0) return <p className="soft">{words.none}</p>;
  return (
    <>
      <ul className={css.holds}>
        {holds.map((hold) => (
          <HoldRow key={hold.orderId} hold={hold} bearer={bearer} />
        ))}
      </ul>
      {list.hasNextPage && (
        <Button busy={list.isFetchingNextPage} onClick={() => void list.fetchNextPage()}>
          {words.more}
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
    announce(words.done);
  };
  return (
    <li>
      <p>
        <span>{words.hold(quantity, formatDateTime(new Date(expiresAt)))}</span>
        <small>{words.parties(orderId, userId)}</small>
      </p>
      <Button aria-expanded={isOpen} aria-label={words.openFor(orderId)} onClick={() => setOpen(!isOpen)}>
        {words.open}
      </Button>
      {isOpen && (
        <div className={css.confirm}>
          <p>{words.about}</p>
          <CommandForm label={words.submit} look="danger" fields={bearer ? [reason_field] : []} run={end} />
        </div>
      )}
    </li>
  );
}
