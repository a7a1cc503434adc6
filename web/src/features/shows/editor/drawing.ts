// A hall as the editor has it: pieces that are moved and turned as wholes.
import type { PlanArea, SeatKind } from '../api';
import { cornersOf, turned } from '../map/areas';
import { cover, emptyBox, type Hall, type Point, type Row, type Section } from '../map/hall';

/** Its position is within its piece, before that is curved and turned. */
export interface DrawnSeat extends Point {
  id: number;
  label: string;
  category: string;
  kind: SeatKind;
  place?: number; // its index in the stored plan, by which it keeps its ticket's ID
}

export interface DrawnRow {
  label: string;
  seats: DrawnSeat[];
}

/** A block of rows or a table is a section, and `text` is its name. */
export interface Piece extends Omit<PlanArea, 'kind'> {
  id: number;
  kind: PlanArea['kind'] | 'block';
  bend: number; // 1 / the radius of a block's first row, or 0 if it is straight
  rows: DrawnRow[];
  soldAs?: string; // the category that a standing area had when the plan was opened
}

export type Drawing = Piece[];

// It starts above the IDs of any drawing that the browser has kept.
let last_id = Date.now() * 1_000;
export const newId = (): number => ++last_id;

export function newPiece(kind: Piece['kind'], values: Partial<Piece>): Piece {
  const blank = { text: '', x: 0, y: 0, width: 0, height: 0, rotation: 0, round: false };
  return { ...blank, bend: 0, rows: [], ...values, kind, id: newId() };
}

export const seatsOf = (piece: Piece): DrawnSeat[] => piece.rows.flatMap((row) => row.seats);

export const areaOf = ({ kind, ...piece }: Piece): PlanArea | undefined =>
  kind === 'block' ? undefined : { ...piece, kind };

/** Curved rows share a centre, and neighbours keep their distance in each of them. */
export function positionOf(piece: Piece, seat: Point): Point {
  const first = 1 / piece.bend;
  const radius = first + seat.y || 1;
  const curved = piece.bend
    ? { x: radius * Math.sin(seat.x / radius), y: radius * Math.cos(seat.x / radius) - first }
    : seat;
  const { x, y } = turned(curved, piece.rotation);
  return { x: piece.x + x, y: piece.y + y };
}

/** The inverse of `positionOf`. */
export function positionWithin(piece: Piece, at: Point): Point {
  const { x, y } = turned({ x: at.x - piece.x, y: at.y - piece.y }, -piece.rotation);
  if (!piece.bend) return { x, y };
  const [first, sign] = [1 / piece.bend, Math.sign(piece.bend)];
  const radius = sign * Math.hypot(x, y + first);
  return { x: radius * Math.atan2(sign * x, sign * (y + first)), y: radius - first };
}

export const categoriesOf = (drawing: Drawing): string[] => [
  ...new Set(drawing.flatMap(seatsOf).map(({ category }) => category)),
];

/** For the map's drawing and searching. A seat's `index` is its `id`, and `places` is empty. */
export function hallOf(drawing: Drawing, categories: string[]): Hall {
  const areas = drawing.flatMap((piece) => areaOf(piece) ?? []);
  const lists = { kinds: [], sections: [], seats: [], places: [] };
  const hall: Hall = { firstTicketId: '0', categories, areas, ...lists, ...emptyBox() };
  for (const piece of drawing.filter(({ rows }) => rows.length > 0)) {
    const section: Section = { name: piece.text, rows: [], ...emptyBox() };
    hall.sections.push(section);
    for (const { label, seats } of piece.rows) {
      const row: Row = { label, section, seats: [] };
      section.rows.push(row);
      for (const seat of seats) {
        const { id: index, label, kind } = seat;
        const category = categories.indexOf(seat.category);
        const { x, y } = positionOf(piece, seat);
        const shown = { index, label, kind, category, row, x, y, startsLine: true };
        row.seats.push(shown);
        hall.seats.push(shown);
        cover(section, shown);
        cover(hall, shown);
      }
    }
  }
  for (const corner of areas.flatMap(cornersOf)) cover(hall, corner);
  return hall;
}

export const replaced = (drawing: Drawing, piece: Piece): Drawing =>
  drawing.map((each) => (each.id === piece.id ? piece : each));

export function withSeats(
  drawing: Drawing,
  change: (seat: DrawnSeat) => DrawnSeat | undefined,
): Drawing {
  return drawing.flatMap((piece) => {
    const rows = piece.rows
      .map((row) => ({ ...row, seats: row.seats.flatMap((seat) => change(seat) ?? []) }))
      .filter(({ seats }) => seats.length > 0);
    return piece.rows.length > 0 && rows.length === 0 ? [] : { ...piece, rows };
  });
}
