// Moves some or all of an order's tickets to other seats of the same show.
import { plural, t } from '@lingui/core/macro';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Check } from '@/components/Check';
import { Loading } from '@/components/Loading';
import { ErrorNotice, Notice } from '@/components/Notice';
import css from '@/components/office.module.css';
import { type Show, showKey, showQuery } from '@/features/shows/api';
import { indexOf, nameOf, type Seat, ticketIdOf } from '@/features/shows/map/hall';
import { announce } from '@/lib/announce';
import { isolated } from '@/lib/format';
import { once } from '@/lib/intent';
import { keys } from '@/lib/keys';
import type { Sale } from '@/lib/schema';
import { SeatPicker } from './SeatPicker';
import { useSeats } from './useSeats';

export function MoveSeats({ sale, showId }: { sale: Sale; showId: string }): ReactNode {
  const query = useQuery(showQuery(showId));
  const [isOpen, setOpen] = useState(false);
  const [isMoved, setMoved] = useState(false);
  const show = query.data;
  if (!show || show.seats === 0 || show.status === 'cancelled') return <ErrorNotice error={query.failureReason} />;
  const toggle = (hasMoved: boolean): void => {
    setOpen(!isOpen);
    setMoved(hasMoved);
  };
  return (
    <>
      <div>
        <Button aria-expanded={isOpen} onClick={() => toggle(false)}>{t`Move to other seats…`}</Button>
      </div>
      {isOpen && <Move sale={sale} show={show} onMoved={() => toggle(true)} />}
      {isMoved && <Notice tone="good" outcome>{t`The buyer has been moved. The old tickets are no longer valid.`}</Notice>}
    </>
  );
}

function Move({ sale, show, onMoved }: { sale: Sale; show: Show; onMoved: () => void }): ReactNode {
  const client = useQueryClient();
  const seats = useSeats(show);
  const [staying, setStaying] = useState<string[]>([]);
  const [targets, setTargets] = useState<Seat[]>([]);
  const move = useMutation({
    mutationFn: (moves: { from: string; to: string }[]) => once<Sale>(`move:${sale.orderId}`, `/api/orders/${sale.orderId}/move`, { moves }),
    onSettled: () => {
      void client.invalidateQueries({ queryKey: showKey(show.id) });
      void client.invalidateQueries({ queryKey: keys.orders });
    },
  });
  const { hall } = seats;
  if (!hall) return <Loading query={seats.plan} />;
  const tickets = sale.items.flatMap(({ ticketId, status }) => {
    const seat = hall.places[indexOf(hall, ticketId)];
    return seat && status === 'valid' ? { ticketId, seat } : [];
  });
  if (tickets.length === 0) return <p className="soft">{t`This order has no valid ticket with a seat.`}</p>;
  const moving = tickets.filter(({ ticketId }) => !staying.includes(ticketId));
  const moves = moving.flatMap(({ ticketId }, i) => (targets[i] ? { from: ticketId, to: ticketIdOf(hall, targets[i]) } : []));
  const missing = moving.length - moves.length;
  const add = (seat: Seat): void => (missing > 0 ? setTargets([...targets, seat]) : announce(t`Each ticket has a new seat. Remove one to choose another.`));
  const toggle = (ticket: (typeof tickets)[number]): void => {
    const position = moving.indexOf(ticket);
    setStaying(position < 0 ? staying.filter((id) => id !== ticket.ticketId) : [...staying, ticket.ticketId]);
    setTargets(targets.filter((_, i) => i !== position));
  };
  return (
    <div className={css.stack}>
      <SeatPicker seats={seats} chosen={targets} onAdd={add} onRemove={({ index }) => setTargets(targets.filter((seat) => seat.index !== index))} />
      <fieldset className={css.group}>
        <legend>{t`Tickets to move`}</legend>
        {tickets.map((ticket) => {
          const target = targets[moving.indexOf(ticket)];
          return (
            <Check key={ticket.ticketId} checked={moving.includes(ticket)} onChange={() => toggle(ticket)}>
              {target ? t`From ${{ old: isolated(nameOf(ticket.seat)) }} to ${{ next: isolated(nameOf(target)) }}` : nameOf(ticket.seat)}
            </Check>
          );
        })}
      </fieldset>
      <p role="status">{missing > 0 && t`Choose ${plural({ count: missing }, { one: '# more seat', other: '# more seats' })} on the map.`}</p>
      <p className={css.small}>{t`The price stays the same. The old tickets stop being valid, so the buyer needs the new ones.`}</p>
      <ErrorNotice error={move.error} />
      <div>
        <Button look="primary" disabled={missing > 0 || moves.length === 0} busy={move.isPending} onClick={() => move.mutate(moves, { onSuccess: onMoved })}>
          {t`Move the buyer`}
        </Button>
      </div>
    </div>
  );
}
