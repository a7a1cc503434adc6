// The tickets of one order, and all that the user holds.
import { t } from '@lingui/core/macro';
import { useQuery, type UseQueryResult } from '@tanstack/react-query';
import { type ReactNode, useEffect } from 'react';
import { ErrorNotice, Notice } from '@/components/Notice';
import { OwnFile } from '@/components/OwnFile';
import { Empty, Section, TicketSkeletons } from '@/components/Page';
import { useMore } from '@/components/useMore';
import { sendForAll } from '@/lib/api';
import { serverNow } from '@/lib/clock';
import { areListsIncomplete } from '@/lib/incomplete';
import { keys } from '@/lib/keys';
import type { Pass, Sale } from '@/lib/schema';
import { useCurrentUser } from '@/lib/session';
import css from './admission.module.css';
import { PassCard } from './PassCard';
import { savedPasses, savePasses } from './saved';

const poll_ms = 10_000;

function usePasses(orderId?: string, version?: number): UseQueryResult<Pass[]> {
  const user = useCurrentUser()?.id;
  const paths = orderId ? [`/api/orders/${orderId}/tickets`] : ['/api/wallet/received', '/api/wallet/bought'];
  return useQuery<Pass[]>({
    queryKey: [...keys.orders, 'passes', user, orderId, version],
    enabled: user !== undefined || orderId !== undefined,
    staleTime: 0,
    refetchOnWindowFocus: true,
    refetchInterval: ({ state }) => (state.data?.some((pass) => pass.status === 'on_resale' || pass.beingRefunded || pass.offeredAsGift) ? poll_ms : false),
    queryFn: async ({ signal }) => {
      const passes = (await Promise.all(paths.map((path) => sendForAll<Pass>(path, { signal, own: true })))).flat();
      // The saved passes stand in for those that an outage hides.
      if (!orderId && areListsIncomplete()) passes.push(...savedPasses(user).filter((saved) => !passes.some(({ id }) => id === saved.id)));
      if (user) savePasses(user, passes, orderId);
      return passes;
    },
  });
}

/** Shows that have not ended, by their start; then tickets without a date; then past shows, the latest first. */
function nextShowFirst(passes: Pass[]): Pass[] {
  const now = serverNow();
  const groupOf = ({ show }: Pass): number => (!show ? 1 : Date.parse(show.endsAtUtc) > now ? 0 : 2);
  const distanceOf = ({ show }: Pass): number => (show ? Date.parse(show.startsAtUtc) * (Date.parse(show.endsAtUtc) > now ? 1 : -1) : 0);
  return [...passes].sort((a, b) => groupOf(a) - groupOf(b) || distanceOf(a) - distanceOf(b) || (a.showId ? a.id.localeCompare(b.id) : 0));
}

function PassList({ passes, answers }: { passes: Pass[]; answers?: Sale['answers'] }): ReactNode {
  const { shown, more } = useMore(nextShowFirst(passes));
  return (
    <>
      <ul className={css.passes}>
        {shown.map((pass) => (
          <PassCard key={pass.id + pass.orderId} pass={pass} all={passes} name={answers?.find(({ kind, ticketId }) => kind === 'name' && ticketId === pass.id)?.answer} />
        ))}
      </ul>
      {more}
    </>
  );
}

/** `version` is the order's, so that a refund or a resale shows at once. */
export function OrderTickets({ orderId, version, answers, onLoaded }: { orderId: string; version?: number; answers?: Sale['answers']; onLoaded?: (passes: Pass[]) => void }): ReactNode {
  const { data, failureReason } = usePasses(orderId, version);
  useEffect(() => {
    if (data) onLoaded?.(data);
  }, [data, onLoaded]);
  const user = useCurrentUser();
  const passes = data ?? savedPasses(user?.id).filter((pass) => pass.orderId === orderId);
  if (passes.length === 0) return <ErrorNotice error={failureReason} />;
  return (
    <section className={css.stack} aria-label={t`Ticket codes`}>
      <PassList passes={passes} answers={answers} />
      {passes.filter((pass) => pass.code).length > 1 && <OwnFile href={`/api/orders/${orderId}/tickets.pdf`}>{t`Download all as PDF`}</OwnFile>}
    </section>
  );
}

/** Tickets that came by a transfer, which no order of the user's shows. */
export function ReceivedTickets({ title }: { title: string }): ReactNode {
  const passes = usePasses().data?.filter((pass) => pass.received || pass.status === 'unconfirmed') ?? [];
  if (passes.length === 0) return null;
  return (
    <Section title={title}>
      <PassList passes={passes} />
    </Section>
  );
}

export function Wallet(): ReactNode {
  const user = useCurrentUser();
  const { data, failureReason } = usePasses();
  const passes = data ?? savedPasses(user?.id);
  const isOffline = user === undefined || failureReason !== null;
  if (!data && !isOffline && passes.length === 0) return <TicketSkeletons count={1} />;
  return (
    <>
      {isOffline && <Notice tone="wait">{t`These are the tickets saved on this device.`}</Notice>}
      {passes.length > 0 ? <PassList passes={passes} /> : <Empty title={isOffline ? t`Your tickets cannot be loaded at the moment` : t`You have no tickets yet`} />}
    </>
  );
}
