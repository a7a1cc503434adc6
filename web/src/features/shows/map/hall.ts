// A seating plan unpacked for drawing and for finding seats.
import { seatText } from '@/lib/seat';
import type { SeatKind, SeatKindRun, SeatPlan } from '../api';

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
export interface Section {
  name: string;
  rows: Row[];
  left: number;
  right: number;
  top: number;
  bottom: number;
}
export interface Hall {
  firstTicketId: string;
  categories: string[];
  kinds: SeatKind[]; // that occur in it, besides ordinary seats
  sections: Section[];
  seats: Seat[];
  width: number;
  height: number;
}
export type SeatState = 'free' | 'taken' | 'chosen' | 'resale' | 'held'; // only sellers can tell held from taken

export function unpack({ firstTicketId, categories, ...plan }: SeatPlan, runs: SeatKindRun[] = []): Hall {
  const sections = plan.sections.map((name): Section => ({ name, rows: [], left: Infinity, right: 0, top: Infinity, bottom: 0 }));
  const hall: Hall = { firstTicketId, categories, kinds: [...new Set(runs.map(({ kind }) => kind))], sections, seats: [], width: 0, height: 0 };
  for (const packed of plan.rows) {
    const section = sections[packed.section];
    if (!section) continue;
    const row: Row = { label: packed.row, section, seats: [] };
    section.rows.push(row);
    for (const line of packed.lines) {
      for (const [i, label] of line.seats.entries()) {
        const seat: Seat = { index: hall.seats.length, label, category: line.category, kind: 'ordinary', row, x: line.x + i * line.dx, y: line.y + i * line.dy, startsLine: i === 0 };
        row.seats.push(seat);
        hall.seats.push(seat);
        section.left = Math.min(section.left, seat.x);
        section.right = Math.max(section.right, seat.x);
        section.top = Math.min(section.top, seat.y);
        section.bottom = Math.max(section.bottom, seat.y);
        hall.width = Math.max(hall.width, seat.x);
        hall.height = Math.max(hall.height, seat.y);
      }
    }
  }
  for (const { first, count, kind } of runs) for (const seat of hall.seats.slice(first, first + count)) seat.kind = kind;
  return hall;
}

export const ticketIdOf = (hall: Hall, seat: Seat): string => (BigInt(`0x${hall.firstTicketId}`) + BigInt(seat.index)).toString(16).padStart(24, '0');

export const indexOf = (hall: Hall, ticketId: string): number => Number(BigInt(`0x${ticketId}`) - BigInt(`0x${hall.firstTicketId}`));

export const nameOf = (seat: Seat): string => seatText({ section: seat.row.section.name, row: seat.row.label, seat: seat.label });

const middleOf = ({ seats }: Row): Point => ({ x: seats.reduce((sum, { x }) => sum + x, 0) / seats.length, y: seats.reduce((sum, { y }) => sum + y, 0) / seats.length });

/**
 * A plan does not say where the stage is, but rows are counted away from it. It has a side only if two
 * thirds of the seats face that way, so an arena has none.
 */
export function stageSide({ sections, seats }: Hall): 'top' | 'bottom' | undefined {
  const { compare } = new Intl.Collator('en', { numeric: true });
  const facing = { top: 0, bottom: 0 };
  for (const section of sections) {
    const rows = [...section.rows].sort((a, b) => a.label.length - b.label.length || compare(a.label, b.label));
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
