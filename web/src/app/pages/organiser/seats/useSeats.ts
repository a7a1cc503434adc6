// A show's seats as the box office sees them. It may also take the held ones.
import { useQuery } from '@tanstack/react-query';
import { useCallback, useMemo } from 'react';
import { planQuery, type SeatMarks, type Show, showKey } from '@/features/shows/api';
import { type Availability, isSet, useAvailability } from '@/features/shows/availability';
import { type Hall, indexOf, type Seat, type SeatState, unpack } from '@/features/shows/map/hall';
import { useOwn } from '@/lib/office';

const marks_poll_ms = 10_000;

export interface Seats {
  hall: Hall | undefined;
  live: Availability | undefined;
  plan: { failureReason: unknown; refetch: () => unknown };
  stateOf: (seat: Seat) => SeatState;
}

export function useSeats(show: Show): Seats {
  const live = useAvailability(show, 'live');
  const plan = useQuery(planQuery(show));
  const { data: marks } = useOwn<SeatMarks>(showKey(show.id), show.seats > 0 ? `/api/shows/${show.id}/seat-marks` : undefined, () => marks_poll_ms);
  const hall = useMemo(() => plan.data && unpack(plan.data, show.seatKinds), [plan.data, show.seatKinds]);
  const held = useMemo(() => {
    const taken = new Set(marks?.taken);
    return new Set(hall && marks?.held.filter((id) => !taken.has(id)).map((id) => indexOf(hall, id)));
  }, [hall, marks]);
  const bits = live?.bits;
  const stateOf = useCallback(({ index, kind }: Seat): SeatState => (kind === 'unsold' ? 'taken' : held.has(index) ? 'held' : !bits || isSet(bits, index) ? 'free' : 'taken'), [bits, held]);
  return { hall, live, plan, stateOf };
}
