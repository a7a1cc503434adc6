// A seat that looks taken may have gone to the user's own order, whose answer has not arrived.
// Such a seat stays in the order, so that a retry is the same request and buys nothing twice.
import { useIsMutating } from '@tanstack/react-query';
import { pendingBody } from '@/lib/intent';
import { type Hall, indexOf } from './map/hall';

/** The indexes of the seats that this intent has asked for without a definite answer. */
export function useRequestedSeats(intent: string, hall: Hall | undefined): Set<number> {
  useIsMutating(); // renders again when an answer arrives
  const items = pendingBody<{ items: { ticketIds?: string[] }[] }>(intent)?.items ?? [];
  const ids = items.flatMap(({ ticketIds = [] }) => ticketIds);
  return new Set(hall && ids.map((id) => indexOf(hall, id)));
}
