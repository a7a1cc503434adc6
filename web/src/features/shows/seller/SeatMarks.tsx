// Holds, releases and marks the seats that are chosen on the map: of a show, or of all dates of a production.
import { plural, t } from '@lingui/core/macro';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useCallback, useMemo, useState } from 'react';
import { Button } from '@/components/Button';
import { ErrorNotice, Notice } from '@/components/Notice';
import { LoadFailure, Section, TicketSkeletons } from '@/components/Page';
import { Select } from '@/components/Select';
import { command, send } from '@/lib/api';
import { useSeller } from '@/lib/seller';
import { isProduction, keyOf, pathOf, planQuery, type SeatKind, type SeatMarks as Marks, type Show, type Staged } from '../api';
import { isSet, useAvailability } from '../availability';
import { type Hall, indexOf, nameOf, type Seat, type SeatState, ticketIdOf, unpack } from '../map/hall';
import { kindNames } from '../map/kinds';
import { SeatList } from '../map/SeatList';
import { SeatMap } from '../map/SeatMap';
import css from '../shows.module.css';

interface Props {
  show: Staged;
  /** The seats that are for sale. Without it, no order has a seat. */
  bits?: Uint8Array;
}

type Marking = { route: 'holds' | 'holds/release' } | { route: 'seat-kinds'; kind: SeatKind };

const names_shown = 10;
const marksKey = (show: Staged): unknown[] => [...keyOf(show), 'marks', show.planTag];

export function ShowSeatMarks({ show }: { show: Show }): ReactNode {
  return <SeatMarks show={show} bits={useAvailability(show, 'live')?.bits} />;
}

export function SeatMarks({ show, bits }: Props): ReactNode {
  const plan = useQuery(planQuery(show));
  const marks = useQuery({
    queryKey: marksKey(show),
    queryFn: async ({ signal }) => (await send<Marks>('GET', `${pathOf(show)}/seat-marks`, { own: true, fresh: true, signal })).data,
    staleTime: 0,
  });
  const kinds = marks.data?.seatKinds;
  const hall = useMemo(() => plan.data && kinds && unpack(plan.data, kinds), [plan.data, kinds]);
  const failed = [plan, marks].find(({ failureReason }) => failureReason);
  const waiting = failed ? <LoadFailure error={failed.failureReason} retry={() => void failed.refetch()} /> : <TicketSkeletons count={1} />;
  return <Section title={t`House seats and marked seats`}>{hall && marks.data ? <Editor key={show.planTag} show={show} bits={bits} hall={hall} marks={marks.data} /> : waiting}</Section>;
}

function Editor({ show, bits, hall, marks }: Props & { hall: Hall; marks: Marks }): ReactNode {
  const client = useQueryClient();
  const { may } = useSeller();
  const [chosen, setChosen] = useState<ReadonlySet<number>>(new Set());
  const [kind, setKind] = useState<SeatKind>('wheelchair');
  const held = useMemo(() => new Set(marks.held.map((id) => indexOf(hall, id))), [hall, marks.held]);
  const stateOf = useCallback(
    (seat: Seat): SeatState => (chosen.has(seat.index) ? 'chosen' : held.has(seat.index) ? 'held' : !bits || isSet(bits, seat.index) || seat.kind === 'unsold' ? 'free' : 'taken'),
    [bits, chosen, held],
  );
  const seats = [...chosen].flatMap((index) => hall.places[index] ?? []);
  const mark = useMutation({
    mutationFn: ({ route, ...rest }: Marking) => command<Marks>('POST', `${pathOf(show)}/${route}`, { body: { ...rest, ticketIds: seats.map((seat) => ticketIdOf(hall, seat)) } }),
    onSuccess: (stored) => {
      client.setQueryData(marksKey(show), stored);
      void client.invalidateQueries({ queryKey: keyOf(show) });
      setChosen(new Set());
    },
  });
  const onToggle = (seat: Seat): void => {
    const next = new Set(chosen);
    if (!next.delete(seat.index) && stateOf(seat) !== 'taken') next.add(seat.index);
    setChosen(next);
  };
  const chooseRows = (): void => {
    const rows = [...new Set(seats.map(({ row }) => row))];
    setChosen(new Set(rows.flatMap((row) => row.seats.filter((seat) => stateOf(seat) !== 'taken').map(({ index }) => index))));
  };
  const button = (marking: Marking, label: string, isUseful = seats.length > 0): ReactNode => (
    <Button look={marking.route === 'holds' ? 'primary' : 'plain'} disabled={!isUseful} busy={mark.isPending} onClick={() => mark.mutate(marking)}>
      {label}
    </Button>
  );
  const namesOf = (some: Seat[]): string => some.slice(0, names_shown).map(nameOf).join('; ') + (some.length > names_shown ? '; …' : '');
  const taken = marks.taken.flatMap((id) => hall.places[indexOf(hall, id)] ?? []);
  const choice = { hall, legend: hall.categories, stateOf, onToggle };
  return (
    <div className={css.marking}>
      <div className={css.stack}>
        <SeatList {...choice} />
        <SeatMap {...choice} hasHeld />
      </div>
      <div className={css.stack}>
        <p className="soft">{isProduction(show) ? t`Choose seats to take them off sale on all dates. Buyers see them as taken.` : t`Choose seats to take them off sale. Buyers see them as taken.`}</p>
        <Notice key={mark.isSuccess ? mark.submittedAt : 0} outcome>
          {plural({ count: held.size }, { one: '# house seat is set aside.', other: '# house seats are set aside.' })}
        </Notice>
        {taken.length > 0 && <Notice tone="wait">{t`These seats stay with their buyers, and become house seats if they come back: ${{ seats: namesOf(taken) }}`}</Notice>}
        <p role="status">{seats.length > 0 && t`${plural({ count: seats.length }, { one: '# seat', other: '# seats' })} chosen: ${{ seats: namesOf(seats) }}`}</p>
        {seats.length > 0 && (
          <div className={css.row}>
            <Button look="quiet" onClick={chooseRows}>{t`Extend to whole rows`}</Button>
            <Button look="quiet" onClick={() => setChosen(new Set())}>{t`Clear the choice`}</Button>
          </div>
        )}
        <ErrorNotice error={mark.error} />
        <div className={css.row}>
          {button({ route: 'holds' }, t`Make house seats`, seats.some(({ index }) => !held.has(index)))}
          {button({ route: 'holds/release' }, t`Release the seats`, seats.some(({ index }) => held.has(index)))}
        </div>
        {may('edit') && (
          <>
            <Select label={t`Kind of seat`} hint={t`Buyers can choose wheelchair and companion places, but never get them by quantity.`} value={kind} options={Object.entries(kindNames())} onChange={(value) => setKind(value as SeatKind)} />
            <div>{button({ route: 'seat-kinds', kind }, t`Set the kind`)}</div>
          </>
        )}
      </div>
    </div>
  );
}
