// A drawing from a stored plan, and as the file that the server imports.
import { turned } from '../map/areas';
import { byLabel, type Hall, type Point, type Section } from '../map/hall';
import {
  type Drawing,
  newId,
  newPiece,
  type Piece,
  positionOf,
  positionWithin,
  seatsOf,
} from './drawing';

// Positions are stored as whole numbers, so a row that sags less than this is straight.
const sag_min = 1.5;

/** The position, angle and curve at which the longest row of a section is a straight line. */
function frameOf({ rows }: Section): Partial<Piece> {
  const { seats } = rows.reduce((a, b) => (b.seats.length > a.seats.length ? b : a));
  const [first, middle, last] = [seats[0], seats[seats.length >> 1], seats.at(-1)];
  if (!first || !middle || !last) return {};
  const degrees = (Math.atan2(last.y - first.y, last.x - first.x) * 180) / Math.PI;
  const centre = { x: (first.x + last.x) / 2, y: (first.y + last.y) / 2 };
  const half = Math.hypot(last.x - first.x, last.y - first.y) / 2;
  const { x, y } = turned({ x: middle.x - centre.x, y: middle.y - centre.y }, -degrees);
  const rotation = (Math.round(degrees) + 360) % 360;
  if (Math.abs(y) < sag_min || Math.abs(x) >= half) return { ...centre, rotation };
  const circle = (x * x + y * y - half * half) / (2 * y); // its centre, across the chord
  const radius = Math.sign(y) * Math.hypot(half, circle);
  const apex = turned({ x: 0, y: circle + radius }, degrees);
  return { x: centre.x + apex.x, y: centre.y + apex.y, rotation, bend: 1 / radius };
}

/** `keepsPlaces` is false for a plan other than the one that the drawing will replace. */
export function drawingOf(hall: Hall, keepsPlaces: boolean): Drawing {
  const areas = hall.areas.map((area) => newPiece(area.kind, area));
  const tableOf = ({ name }: Section): Piece | undefined =>
    areas.find(({ kind, text }) => kind === 'table' && text === name);
  const sections = hall.sections.filter(({ rows }) => rows.length > 0);
  const seated = sections.map((section) => {
    const piece =
      tableOf(section) ?? newPiece('block', { text: section.name, ...frameOf(section) });
    const rows = [...section.rows].sort(byLabel).map((row) => ({
      label: row.label,
      seats: row.seats.map((seat) => ({
        ...positionWithin(piece, seat),
        id: newId(),
        label: seat.label,
        category: hall.categories[seat.category] ?? '',
        kind: seat.kind,
        place: keepsPlaces ? seat.index : undefined,
      })),
    }));
    return { ...piece, rows };
  });
  const pieces = [...seated, ...areas.filter((area) => !seated.some(({ id }) => id === area.id))];
  // The server counts from the hall's corner, which moves with every change.
  const origin = areas.find(({ kind }) => kind === 'stage') ?? { x: 0, y: 0 };
  return pieces.map((piece) => ({ ...piece, x: piece.x - origin.x, y: piece.y - origin.y }));
}

const short = ({ x, y }: Point): Point => ({ x: Number(x.toFixed(2)), y: Number(y.toFixed(2)) });

function areaIn(piece: Piece): object {
  const { kind, text, width, height, rotation, capacity, corners } = piece;
  const common = { kind, rotation, capacity, text: { text }, position: short(piece) };
  if (kind === 'label') return { ...common, shape: 'text' };
  if (corners) return { ...common, shape: 'polygon', polygon: { points: corners } };
  const radius = { x: width / 2, y: height / 2 };
  if (piece.round) return { ...common, shape: 'ellipse', ellipse: { radius } };
  const position = short(positionOf(piece, { x: -radius.x, y: -radius.y }));
  return { ...common, position, shape: 'rectangle', rectangle: { width, height } };
}

/** In the format of pretix, with the additions in docs/reference/halls.md. */
export function fileOf(drawing: Drawing): object {
  const zones = drawing
    .filter((piece) => seatsOf(piece).length > 0)
    .map((piece) => ({
      name: piece.text,
      rows: piece.rows.map((row) => ({
        row_number: row.label,
        seats: row.seats.map(({ label, category, kind, place, ...at }) => ({
          seat_number: label,
          category,
          kind: kind === 'ordinary' ? undefined : kind,
          place,
          position: short(positionOf(piece, at)),
        })),
      })),
    }));
  const areas = drawing.filter(({ kind }) => kind !== 'block').map(areaIn);
  return { zones: [...zones, { areas }] };
}
