// The server names the seat in a sale's titles in English. This names it in the reader's language.
import { skipToken, useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import { planQuery, type SeatPlan, showQuery } from '@/features/shows/api';
import { indexOf, nameOf, unpack } from '@/features/shows/map/hall';
import type { Order, Sale } from '@/lib/schema';
import { seatText } from '@/lib/seat';

/** The plan is read only for a ticket that `known` lacks, as after a move. */
export function useSeatNames(sale: Sale, known: Order['tickets'] = []): { title: string | undefined; seatOf: (ticketId: string) => string | undefined } {
  const ticketOf = (ticketId: string) => known.find(({ id }) => id === ticketId);
  const needsPlan = sale.showId !== undefined && sale.items.some(({ ticketId }) => !ticketOf(ticketId));
  const { data: show } = useQuery({ ...showQuery(sale.showId ?? ''), enabled: needsPlan });
  const { data: plan } = useQuery<SeatPlan, Error, SeatPlan, (string | undefined)[]>(needsPlan && show ? planQuery(show) : { queryKey: ['plan'], queryFn: skipToken });
  const hall = useMemo(() => plan && unpack(plan), [plan]);
  const seatOf = (ticketId: string): string | undefined => {
    const ticket = ticketOf(ticketId);
    if (ticket) return ticket.seat ? seatText(ticket) : undefined;
    const seat = hall?.places[indexOf(hall, ticketId)];
    return seat && nameOf(seat);
  };
  return { title: sale.show?.title ?? show?.title, seatOf };
}

/** A ticket without a known seat keeps its title. */
export function useSeatTitles(sale: Sale, known: Order['tickets'] = []): Sale {
  const { title, seatOf } = useSeatNames(sale, known);
  const items = sale.items.map((item) => {
    const seat = seatOf(item.ticketId);
    return title && seat ? { ...item, title: `${title} (${seat})` } : item;
  });
  return { ...sale, items };
}
