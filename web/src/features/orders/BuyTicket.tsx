// The buy button of a ticket, and what it becomes when somebody is buying it already.
import { t } from '@lingui/core/macro';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { Button, ButtonLink } from '@/components/Button';
import { ErrorNotice, Notice } from '@/components/Notice';
import { announce } from '@/lib/announce';
import { isRefusal, isTransient } from '@/lib/api';
import { durationText, isolated, money } from '@/lib/format';
import { keys } from '@/lib/keys';
import { navigate, wayIn } from '@/lib/router';
import type { Order, Ticket } from '@/lib/schema';
import { useConfig, useCurrency, useCurrentUser } from '@/lib/session';
import css from './BuyTicket.module.css';
import { myOrdersQuery, placeOrder } from './api';

export function useBuyTicket() {
  const client = useQueryClient();
  const { orderLifetimeMs } = useConfig();
  const { mutate, ...buy } = useMutation({
    mutationFn: placeOrder,
    onSuccess: () => void client.invalidateQueries({ queryKey: keys.myOrders }),
    // Who has it is known before it is said that somebody has.
    onError: async (error, { id }) => {
      if (isTransient(error)) return;
      await client.invalidateQueries({ queryKey: keys.ticket(id) });
      await client.fetchQuery({ ...myOrdersQuery, staleTime: 0 }).catch(() => undefined);
    },
  });
  const start = (ticket: Ticket) =>
    // Not for whoever has gone elsewhere meanwhile, or is somebody else by now.
    mutate(ticket, {
      onSuccess: (order) => {
        client.setQueryData(keys.order(order.id), order);
        client.setQueryData<Order[]>(keys.myOrders, (orders) => orders && [order, ...orders.filter(({ id }) => id !== order.id)]);
        if (!isAsSeen(order, ticket)) return void client.invalidateQueries({ queryKey: keys.ticket(ticket.id) });
        navigate(`/orders/${order.id}`);
        announce(t`It is reserved for you for ${{ duration: durationText(orderLifetimeMs) }}.`);
      },
    });
  return { ...buy, start };
}

// A seller may change it between looking and clicking.
const isAsSeen = ({ ticket }: Order, seen: Ticket) => ticket.price === seen.price && ticket.title === seen.title;

interface Props {
  ticket: Ticket;
  buy: ReturnType<typeof useBuyTicket>;
}

// Until the answer is here it may be this very purchase that has it.
const isTaken = ({ ticket, buy }: Props) => ticket.orderId !== undefined && !buy.isPending;

/** On the stub. */
export function BuyButton({ ticket, buy }: Props) {
  const user = useCurrentUser();
  const currency = useCurrency();
  if (isTaken({ ticket, buy }) || user === undefined || user?.id === ticket.userId) return null;
  if (!user) {
    return (
      <ButtonLink look="stamped" to={wayIn()}>
        {t`Sign in to buy`}
      </ButtonLink>
    );
  }
  return (
    <Button look="stamped" busy={buy.isPending} onClick={() => buy.start(ticket)}>
      {buy.isPending ? t`Reserving it…` : t`Buy for ${{ price: money(ticket.price, currency) }}`}
    </Button>
  );
}

/** Under the ticket: why it could not be bought, or what buying it means. `order`: one's own that has it. */
export function BuyNotice({ ticket, buy, order }: Props & { order: Order | null | undefined }) {
  const { orderLifetimeMs } = useConfig();
  const currency = useCurrency();
  const user = useCurrentUser();
  const taken = isTaken({ ticket, buy });
  // Without a code, a 400 means that. It counts for as long as somebody else has the ticket.
  const isLate = isRefusal(buy.error, 'ticket_reserved', 400);
  if (isLate && taken) return order === null ? <Notice tone="bad" outcome title={t`Someone else got it first`} /> : null;
  const hasTooMany = isRefusal(buy.error, 'too_many_reservations', 400) || isRefusal(buy.error, 'too_many_unpaid_places', 400);
  if (buy.error && !isLate) return <ErrorNotice outcome error={buy.error} actions={hasTooMany && <ButtonLink to="/my-tickets">{t`My tickets`}</ButtonLink>} />;
  if (buy.data && buy.data.id === ticket.orderId && !isAsSeen(buy.data, buy.variables)) {
    const [now, seen] = [buy.data.ticket, buy.variables];
    const isRepriced = now.price !== seen.price;
    return (
      <Notice tone="wait" outcome title={isRepriced ? t`It costs ${{ price: money(now.price, currency) }} now` : t`It is called “${{ title: isolated(now.title) }}” now`}>
        {isRepriced
          ? t`It was ${{ price: money(seen.price, currency) }} when you clicked. You have paid nothing yet: pay for it as it is now, or let it go.`
          : t`It was “${{ title: isolated(seen.title) }}” when you clicked. You have paid nothing yet: pay for it as it is now, or let it go.`}
      </Notice>
    );
  }
  if (taken || user?.id === ticket.userId) return null;
  const steps = [
    { name: t`Buy`, does: t`It is reserved for you for ${{ duration: durationText(orderLifetimeMs) }}.` },
    { name: t`Pay`, does: t`By card, within that time. Change your mind and you pay nothing.` },
    { name: t`Go`, does: t`It is yours, and only yours.` },
  ];
  return (
    <ol className={css.steps}>
      {steps.map(({ name, does }) => (
        <li key={name}>
          <h2>{name}</h2>
          <p className="soft">{does}</p>
        </li>
      ))}
    </ol>
  );
}

/** The signed-in user's own order that has this ticket; undefined as long as nobody knows. */
export function useOwnOrder(ticket: Ticket): Order | null | undefined {
  const user = useCurrentUser();
  const isAsked = user != null && ticket.orderId !== undefined;
  const orders = useQuery({ ...myOrdersQuery, enabled: isAsked });
  if (isAsked && orders.isPending) return undefined;
  return orders.data?.find((order) => order.id === ticket.orderId) ?? null;
}
