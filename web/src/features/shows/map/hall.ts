// A seating plan unpacked for drawing and for finding seats.
import { seatText } from '@/lib/seat';
import type { SeatPlan } from '../api';

export const pitch = 10; // between neighbours

export interface Point {
  x: number;
  y: number;
}
export interface Seat extends Point {
  index: number;
  label: string;
  category: number;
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
}
export interface Hall {
  firstTicketId: string;
  categories: string[];
  sections: Section[];
  seats: Seat[];
  width: number;
  height: number;
}
export type SeatState = 'free' | 'taken' | 'chosen';

export function unpack({ firstTicketId, categories, ...plan }: SeatPlan): Hall {
  const sections = plan.sections.map((name): Section => ({ name, rows: [], left: Infinity, right: 0, top: Infinity }));
  const hall: Hall = { firstTicketId, categories, sections, seats: [], width: 0, height: 0 };
  for (const packed of plan.rows) {
    const section = sections[packed.section];
    if (!section) continue;
    const row: Row = { label: packed.row, section, seats: [] };
    section.rows.push(row);
    for (const line of packed.lines) {
      for (const [i, label] of line.seats.entries()) {
        const seat = { index: hall.seats.length, label, category: line.category, row, x: line.x + i * line.dx, y: line.y + i * line.dy, startsLine: i === 0 };
        row.seats.push(seat);
        hall.seats.push(seat);
        section.left = Math.min(section.left, seat.x);
        section.right = Math.max(section.right, seat.x);
        section.top = Math.min(section.top, seat.y);
        hall.width = Math.max(hall.width, seat.x);
        hall.height = Math.max(hall.height, seat.y);
      }
    }
  }
  return hall;
}

export const ticketIdOf = (hall: Hall, seat: Seat): string => (BigInt(`0x${hall.firstTicketId}`) + BigInt(seat.index)).toString(16).padStart(24, '0');

export const nameOf = (seat: Seat): string => seatText({ section: seat.row.section.name, row: seat.row.label, seat: seat.label });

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
