// What a drawing must never become. The server checks the same, but only when it is saved.
import { t } from '@lingui/core/macro';
import { formatCount } from '@/lib/format';
import { seatText } from '@/lib/seat';
import { type Drawing, type DrawnSeat, seatsOf } from './drawing';

export const drawn_seats_max = 25_000;
export const pieces_max = 1_000;
const label_bytes_max = 100;

/** A seat that an order has. It keeps its labels and its category. */
export interface Lock {
  section: string;
  row: string;
  seat: string;
  category: string;
  place: number;
}

const keyOf = (...labels: string[]): string => labels.join('\n');

/** The seat of the drawing that stands for each lock. A lock without one is broken. */
export function lockedSeats(drawing: Drawing, locks: Lock[]): Map<Lock, DrawnSeat> {
  const byLabels = new Map(locks.map((lock) => [keyOf(lock.section, lock.row, lock.seat), lock]));
  const found = new Map<Lock, DrawnSeat>();
  if (locks.length === 0) return found;
  for (const piece of drawing)
    for (const row of piece.rows)
      for (const seat of row.seats) {
        const lock = byLabels.get(keyOf(piece.text, row.label, seat.label));
        if (lock?.category === seat.category && (seat.place ?? lock.place) === lock.place)
          found.set(lock, seat);
      }
  return found;
}

function repeated(labels: string[]): string | undefined {
  const seen = new Set<string>();
  return labels.find((label) => seen.size === seen.add(label.toLowerCase()).size);
}

export const tooManySeats = (): string =>
  t`A drawn hall can have at most ${{ most: formatCount(drawn_seats_max) }} seats.`;

export const labelFault = (label: string): string | undefined =>
  new TextEncoder().encode(label).length > label_bytes_max ? t`This is too long.` : undefined;

function faultWithin(drawing: Drawing): string | undefined {
  if (drawing.length > pieces_max)
    return t`A hall can have at most ${{ most: formatCount(pieces_max) }} parts.`;
  if (drawing.flatMap(seatsOf).length > drawn_seats_max) return tooManySeats();
  const seated = drawing.filter(({ rows }) => rows.length > 0);
  const name = repeated(seated.map(({ text }) => text));
  if (name !== undefined) return t`Another block or table is named “${name}” already.`;
  for (const { rows } of seated) {
    const row = repeated(rows.map(({ label }) => label));
    if (row !== undefined) return t`This block has a row “${row}” already.`;
    for (const { seats } of rows) {
      const seat = repeated(seats.map(({ label }) => label));
      if (seat !== undefined) return t`This row has a seat “${seat}” already.`;
    }
  }
  return undefined;
}

/** A lock that was broken before, because its seat was sold meanwhile, stops no other change. */
export function faultOf(before: Drawing, after: Drawing, locks: Lock[]): string | undefined {
  const kept = lockedSeats(after, locks);
  const broken = [...lockedSeats(before, locks).keys()].find((lock) => !kept.has(lock));
  if (!broken) return faultWithin(after);
  return t`${{ seat: seatText(broken) }} is sold or reserved, so it must keep its name and its category.`;
}
