// The map and the list on which the box office chooses free or held seats.
import { type ReactNode, useCallback } from 'react';
import { Loading } from '@/components/Loading';
import css from '@/components/office.module.css';
import type { Seat, SeatState } from '@/features/shows/map/hall';
import { SeatList } from '@/features/shows/map/SeatList';
import { SeatMap } from '@/features/shows/map/SeatMap';
import type { Seats } from './useSeats';

interface Props {
  seats: Seats;
  chosen: Seat[];
  legendOf?: (category: string) => string;
  onAdd: (seat: Seat) => void;
  onRemove: (seat: Seat) => void;
}

export function SeatPicker({ seats: { hall, plan, stateOf: stateWithoutChoice }, chosen, legendOf = String, onAdd, onRemove }: Props): ReactNode {
  const stateOf = useCallback((seat: Seat): SeatState => (chosen.some(({ index }) => index === seat.index) ? 'chosen' : stateWithoutChoice(seat)), [chosen, stateWithoutChoice]);
  if (!hall) return <Loading query={plan} />;
  const onToggle = (seat: Seat): void => {
    if (stateOf(seat) === 'chosen') onRemove(seat);
    else if (stateOf(seat) !== 'taken') onAdd(seat);
  };
  const choice = { hall, legend: hall.categories.map((name) => legendOf(name)), stateOf, onToggle };
  return (
    <div className={css.stack}>
      <SeatList {...choice} />
      <SeatMap {...choice} hasHeld />
    </div>
  );
}
