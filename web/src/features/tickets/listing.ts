// What a seller asks of the server.
import { t } from '@lingui/core/macro';
import { ApiError, command, isStale, send } from '@/lib/api';
import { once } from '@/lib/intent';
import type { Ticket } from '@/lib/schema';

export interface Listing {
  title: string;
  price: string; // as the server reads it; empty: what was typed is no price
}

/** Whether that is what the ticket says. */
export const isListedAs = (ticket: Ticket, { title, price }: Listing) =>
  ticket.title.normalize() === title.normalize() && ticket.price === Number(price);

export async function listTicket(listing: Listing, organisation: string | undefined): Promise<Ticket> {
  try {
    return await once<Ticket>('sell', '/api/tickets', listing, { organisation });
  } catch (error) {
    throw inWords(error, listing);
  }
}

/** Saves over exactly the version that was seen; ApiError 412 when there is a newer one. */
export async function changeTicket(id: string, version: number, listing: Listing, organisation: string | undefined): Promise<Ticket> {
  try {
    return await command<Ticket>('PUT', `/api/tickets/${id}`, { body: listing, ifMatch: version, organisation });
  } catch (error) {
    // It may say so already: by a first try whose answer was lost, or by the first of two clicks.
    if (isStale(error)) {
      const { data } = await send<Ticket>('GET', `/api/tickets/${id}`, { fresh: true });
      if (isListedAs(data, listing)) return data;
    }
    throw inWords(error, listing);
  }
}

// The server has not seen what was typed, and says of no price that it has to be greater than 0.
function inWords(error: unknown, { price }: Listing): unknown {
  if (!(error instanceof ApiError) || price !== '') return error;
  const errors = error.errors.map((entry) => (entry.field === 'price' ? { field: entry.field, message: t`Enter the price in plain digits, such as 1500.` } : entry));
  return new ApiError(error.status, errors, error.retryAfterMs);
}
