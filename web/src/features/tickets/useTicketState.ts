// Whether a ticket is for sale, on hold or sold, and since when. A ticket itself says only that an
// order has it; its latest events say which.
import { useQuery } from '@tanstack/react-query';
import type { Ticket, TicketHistoryEntry } from '@/lib/schema';
import { endsResale, lastEventsQuery } from './oneTicket';

export type TicketState =
  | { is: 'open' }
  | { is: 'taken' } // on hold or sold: not known yet
  | { is: 'held'; since: string }
  | { is: 'sold'; since?: string; wasKept?: boolean } // kept: its holder's resale ended without a sale
  | { is: 'void' }; // refunded, withdrawn, suspended or taken down

export function useTicketState(ticket: Ticket | undefined): TicketState {
  const taken = ticket?.orderId !== undefined;
  const last = useQuery({
    ...lastEventsQuery(ticket?.id ?? '', ticket?.version ?? 0),
    enabled: taken,
    placeholderData: (before) => before, // held becomes sold without a blink
  });
  // A suspension does not affect a ticket that an order has.
  if (ticket?.status && ticket.status !== 'on_resale' && !(taken && ticket.status === 'suspended')) return { is: 'void' };
  if (!taken) return { is: 'open' };
  return last.data ? stateAfter(last.data) : { is: 'taken' };
}

// Other updates, such as a holder's wish to withdraw, change neither a hold nor a sale.
function stateAfter(entries: TicketHistoryEntry[]): TicketState {
  let state: TicketState = { is: entries.length > 0 ? 'sold' : 'taken' };
  for (const [i, entry] of entries.entries()) {
    if (entry.event === 'reserved') state = { is: 'held', since: entry.at };
    else if (entry.event === 'sold') state = { is: 'sold', since: entry.at };
    else if (endsResale(entry, entries[i - 1])) state = { is: 'sold', wasKept: true };
    else if (!entry.ticket.orderId) state = { is: 'taken' };
  }
  return state;
}
