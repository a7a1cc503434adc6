// A seating plan unpacked for drawing and for finding seats.
import { seatText } from '@/lib/seat';
import type { PlanArea, SeatKind, SeatKindRun, SeatPlan } from '../api';
import { cornersOf } from './areas';

export const pitch = 10; // between neighbours

export interface Point {
  x: number;
  y: number;
}
export interface Seat extends Point {
  index: number;
  label: string;
  category: number;
  kind: SeatKind;
  row: Row;
  startsLine: boolean;
}
export interface Row {
  label: string;
  section: Section;
  seats: Seat[];
}
export interface Box {
  left: number;
  right: number;
  top: number;
  bottom: number;
}
export interface Section extends Box {
  name: string;
  rows: Row[];
}
export interface Hall extends Box {
  firstTicketId: string;
  categories: string[];
  kinds: SeatKind[]; // that occur in it, besides ordinary seats
  sections: Section[];
  seats: Seat[];
  places: (Seat | undefined)[]; // by index; a changed plan has none for a seat that was removed
  areas: PlanArea[];
}
export type SeatState = 'free' | 'taken' | 'chosen' | 'resale' | 'held'; // only sellers can tell held from taken

export const emptyBox = (): Box => ({ left: Infinity, right: -Infinity, top: Infinity, bottom: -Infinity });

export function cover(box: Box, { x, y }: Point): void {
  box.left = Math.min(box.left, x);
  box.right = Math.max(box.right, x);
  box.top = Math.min(box.top, y);
  box.bottom = Math.max(box.bottom, y);
}

export function unpack({ firstTicketId, categories, areas = [], ...plan }: SeatPlan, runs: SeatKindRun[] = []): Hall {
  const sections = plan.sections.map((name): Section => ({ name, rows: [], ...emptyBox() }));
  const hall: Hall = { firstTicketId, categories, kinds: [...new Set(runs.map(({ kind }) => kind))], sections, seats: [], places: [], areas, ...emptyBox() };
  // The pieces of a changed plan's rows come in the order of their IDs.
  let count = 0;
  const pieces = plan.rows.map((piece) => {
    const first = count;
    count += piece.lines.reduce((sum, line) => sum + line.seats.length, 0);
    return { ...piece, first };
  });
  hall.places = Array.from({ length: count });
  for (const piece of pieces.filter(({ absent }) => !absent).sort((a, b) => (a.position ?? 0) - (b.position ?? 0))) {
    const section = sections[piece.section];
    if (!section) continue;
    let row = section.rows.at(-1);
    if (row?.label !== piece.row) section.rows.push((row = { label: piece.row, section, seats: [] }));
    let index = piece.first;
    for (const line of piece.lines) {
      for (const [i, label] of line.seats.entries()) {
        const seat: Seat = { index, label, category: line.category, kind: 'ordinary', row, x: line.x + i * line.dx, y: line.y + i * line.dy, startsLine: i === 0 };
        row.seats.push(seat);
        hall.seats.push(seat);
        hall.places[index++] = seat;
        cover(section, seat);
        cover(hall, seat);
      }
    }
  }
  for (const corner of areas.flatMap(cornersOf)) cover(hall, corner);
  for (const { first, count, kind } of runs) for (const seat of hall.places.slice(first, first + count)) if (seat) seat.kind = kind;
  return hall;
}

export const ticketIdOf = (hall: Hall, seat: Seat): string => (BigInt(`0x${hall.firstTicketId}`) + BigInt(seat.index)).toString(16).padStart(24, '0');

export const indexOf = (hall: Hall, ticketId: string): number => Number(BigInt(`0x${ticketId}`) - BigInt(`0x${hall.firstTicketId}`));

export const nameOf = (seat: Seat): string => seatText({ section: seat.row.section.name, row: seat.row.label, seat: seat.label });

const { compare } = new Intl.Collator('en', { numeric: true });
export const byLabel = (a: Row, b: Row): number => a.label.length - b.label.length || compare(a.label, b.label);

const middleOf = ({ seats }: Row): Point => ({ x: seats.reduce((sum, { x }) => sum + x, 0) / seats.length, y: seats.reduce((sum, { y }) => sum + y, 0) / seats.length });

/**
 * If a plan does not draw the stage, the rows tell, as they are counted away from it. It has a side only if two
 * thirds of the seats face that way, so an arena has none.
 */
export function stageSide({ sections, seats, areas }: Hall): 'top' | 'bottom' | undefined {
  if (areas.some(({ kind }) => kind === 'stage')) return undefined;
  const facing = { top: 0, bottom: 0 };
  for (const section of sections) {
    const rows = [...section.rows].sort(byLabel);
    const [first, last] = [rows[0], rows.at(-1)].map((row) => row && middleOf(row));
    if (!first || !last || Math.abs(last.y - first.y) <= Math.abs(last.x - first.x)) continue;
    facing[last.y > first.y ? 'top' : 'bottom'] += rows.reduce((sum, row) => sum + row.seats.length, 0);
  }
  return (['top', 'bottom'] as const).find((side) => 3 * facing[side] >= 2 * seats.length);
}

function cheapest(hall: Hall, cost: (seat: Seat) => number, limit = Infinity): Seat | undefined {
  let best: Seat | undefined;
  for (const seat of hall.seats) {
    const own = cost(seat);
    if (own < limit) [best, limit] = [seat, own];
  }
  return best;
}

export const seatAt = (hall: Hall, { x, y }: Point): Seat | undefined => cheapest(hall, (seat) => (seat.x - x) ** 2 + (seat.y - y) ** 2, (0.7 * pitch) ** 2);

/** The nearest seat in a direction, preferring one that is straight ahead. */
export const neighbour = (hall: Hall, from: Point, way: Point): Seat | undefined =>
  cheapest(hall, ({ x, y }) => {
    const ahead = (x - from.x) * way.x + (y - from.y) * way.y;
    const aside = Math.abs((x - from.x) * way.y + (y - from.y) * way.x);
    return ahead > pitch / 3 ? ahead + 4 * aside : Infinity;
  });
