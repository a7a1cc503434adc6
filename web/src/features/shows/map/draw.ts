// Draws the visible part of a hall. From far away, alike neighbours are one stroke.
import { drawArea } from './areas';
import { type Hall, pitch, type Point, type Row, type Seat, type SeatState } from './hall';

/** The point of the hall in the middle of the canvas, and CSS pixels per unit. */
export interface View extends Point {
  scale: number;
  width: number;
  height: number;
}

const palette = ['#2f6fd0', '#b8560f', '#1f8055', '#8e4ec6', '#c2366b', '#0e7c90', '#82700f', '#5b5bd6'];
export const colourOf = (category: number): string => palette[category % palette.length] ?? '';
const taken_colour = '#8888';

// In pixels between neighbours.
const dots_from = 6;
const all_rows_from = 9;
const seat_labels_from = 24;

type Pen = CanvasRenderingContext2D;
type StateOf = (seat: Seat) => SeatState;

const isOutlined = (state: SeatState): boolean => state === 'held' || state === 'resale';

export const isInView = ({ x, y }: Point, view: View, margin: number): boolean =>
  Math.abs(x - view.x) < view.width / 2 / view.scale + margin && Math.abs(y - view.y) < view.height / 2 / view.scale + margin;

function circle(pen: Pen, { x, y }: Point, radius: number): void {
  pen.beginPath();
  pen.arc(x, y, radius, 0, 2 * Math.PI);
}

// Each kind has a shape of its own, which the legend repeats (kinds.ts).
function shape(pen: Pen, seat: Seat, radius: number): void {
  const { x, y, kind } = seat;
  if (kind === 'ordinary') return circle(pen, seat, radius);
  const reach = 1.25 * radius;
  pen.beginPath();
  if (kind === 'wheelchair') return pen.rect(x - radius, y - radius, 2 * radius, 2 * radius);
  if (kind === 'companion') {
    pen.moveTo(x - reach, y);
    pen.lineTo(x, y - reach);
    pen.lineTo(x + reach, y);
    pen.lineTo(x, y + reach);
    return pen.closePath();
  }
  for (const side of [-0.7 * radius, 0.7 * radius]) {
    pen.moveTo(x - side, y - 0.7 * radius);
    pen.lineTo(x + side, y + 0.7 * radius);
  }
}

// From far away these are drawn larger than life, so that they can be found.
function drawMarked(pen: Pen, seats: Seat[], view: View, stateOf: StateOf, { ink, paper }: { ink: string; paper: string }): void {
  const radius = Math.max(0.4 * pitch, 2.5 / view.scale);
  pen.lineWidth = Math.max(0.1 * pitch, 1 / view.scale);
  for (const seat of seats) {
    const state = stateOf(seat);
    if (state === 'chosen' || (state === 'taken' && seat.kind !== 'unsold')) continue;
    pen.fillStyle = isOutlined(state) ? paper : colourOf(seat.category);
    pen.strokeStyle = seat.kind === 'unsold' ? taken_colour : ink;
    shape(pen, seat, radius);
    pen.fill();
    pen.stroke();
  }
}

function drawStrokes(pen: Pen, seats: Seat[], stateOf: StateOf): void {
  pen.lineWidth = 0.8 * pitch;
  pen.lineCap = 'square';
  let first: Seat | undefined;
  for (const [i, seat] of seats.entries()) {
    first ??= seat;
    const next = seats[i + 1];
    if (next?.index === seat.index + 1 && !next.startsLine && stateOf(next) === stateOf(seat)) continue;
    pen.strokeStyle = stateOf(seat) === 'taken' ? taken_colour : colourOf(seat.category);
    pen.beginPath();
    pen.moveTo(first.x, first.y);
    pen.lineTo(seat.x + 0.1, seat.y);
    pen.stroke();
    first = undefined;
  }
}

// Taken seats are smaller too, so that colour is not the only sign.
function drawDots(pen: Pen, seats: Seat[], stateOf: StateOf): void {
  for (const seat of seats) {
    if (seat.kind === 'unsold') continue;
    const isTaken = stateOf(seat) === 'taken';
    pen.fillStyle = isTaken ? taken_colour : colourOf(seat.category);
    circle(pen, seat, (isTaken ? 0.18 : 0.4) * pitch);
    pen.fill();
  }
}

// The outline keeps a name readable where it lies over seats.
function write(pen: Pen, text: string, { x, y }: Point, width_max?: number): void {
  pen.strokeText(text, x, y, width_max);
  pen.fillText(text, x, y, width_max);
}

const leftEdgeOf = (view: View): number => view.x - view.width / 2 / view.scale;

// A name stands above its section, and stays in view while the section is. From far away it lies on the section.
function drawSectionNames(pen: Pen, hall: Hall, view: View, font: (size: number) => string): void {
  const isFar = view.scale * pitch < dots_from;
  const size = (isFar ? 10 : 12) / view.scale;
  const topEdge = view.y - view.height / 2 / view.scale;
  pen.font = font(size);
  pen.textAlign = isFar ? 'center' : 'left';
  const tables = new Set(hall.areas.flatMap(({ kind, text }) => (kind === 'table' ? text : [])));
  for (const { name, left, right, top, bottom } of hall.sections) {
    if (tables.has(name)) continue;
    const room = right - left + (isFar ? 1 : 6) * pitch;
    if (pen.measureText(name).width > 1.4 * room || right < leftEdgeOf(view) || bottom < topEdge + size) continue;
    const overhang = Math.max(0, Math.min(pen.measureText(name).width, room) - (right - left + pitch)) / 2;
    const above = { x: Math.max(left - pitch / 2 - overhang, leftEdgeOf(view) + size / 2), y: Math.max(top - 0.7 * pitch - size / 2, topEdge + size) };
    write(pen, name, isFar ? { x: (left + right) / 2, y: (top + bottom) / 2 } : above, room);
  }
}

// Such a row, as a bench along a side wall is, has its name below it.
function isUpright({ seats }: Row): boolean {
  const [first, last] = [seats[0], seats.at(-1)];
  return first !== undefined && last !== undefined && Math.abs(last.y - first.y) > 2 * Math.abs(last.x - first.x);
}

// A row is named at its left end, or at the edge of the view if that end lies beyond it. Where rows are too
// close for that, only every second one is.
function drawRowNames(pen: Pen, seats: Seat[], view: View, font: (size: number) => string): void {
  const pitch_px = view.scale * pitch;
  if (pitch_px < dots_from) return;
  const size = Math.max(9, Math.min(0.7 * pitch_px, 13)) / view.scale;
  const leftmost = new Map<Row, Seat>();
  for (const seat of seats) if (!isUpright(seat.row) && seat.x < (leftmost.get(seat.row)?.x ?? Infinity)) leftmost.set(seat.row, seat);
  pen.font = font(size);
  pen.textAlign = 'right';
  for (const [row, { x, y }] of leftmost) {
    if (pitch_px < all_rows_from && row.section.rows.indexOf(row) % 2 === 1) continue;
    const width = Math.min(pen.measureText(row.label).width, 2 * pitch);
    write(pen, row.label, { x: Math.max(x - 0.8 * pitch, leftEdgeOf(view) + width + size / 4), y }, 2 * pitch);
  }
  pen.textAlign = 'center';
  for (const row of new Set(seats.map(({ row }) => row))) {
    if (!isUpright(row)) continue;
    const { x, y } = row.seats.reduce((lowest, seat) => (seat.y > lowest.y ? seat : lowest));
    write(pen, row.label, { x, y: y + 0.6 * pitch + size / 2 }, pitch);
  }
}

export function drawHall(canvas: HTMLCanvasElement, hall: Hall, view: View, stateOf: StateOf, cursor: Seat | undefined): void {
  const pen = canvas.getContext('2d');
  if (!pen) return;
  const { color: ink, backgroundColor: paper, fontFamily } = getComputedStyle(canvas);
  const font = (size: number) => `600 ${size}px ${fontFamily}`;
  const scale = view.scale * devicePixelRatio;
  canvas.width = view.width * devicePixelRatio;
  canvas.height = view.height * devicePixelRatio;
  pen.setTransform(scale, 0, 0, scale, canvas.width / 2 - view.x * scale, canvas.height / 2 - view.y * scale);

  for (const area of hall.areas) drawArea(pen, area, { ink, font, scale: view.scale });
  const seats = hall.seats.filter((seat) => isInView(seat, view, pitch));
  (view.scale * pitch < dots_from ? drawStrokes : drawDots)(pen, seats, stateOf);
  drawMarked(pen, seats.filter((seat) => seat.kind !== 'ordinary' || isOutlined(stateOf(seat))), view, stateOf, { ink, paper });
  Object.assign(pen, { fillStyle: ink, strokeStyle: paper, lineWidth: 4 / view.scale, lineJoin: 'round', textBaseline: 'middle' });
  drawRowNames(pen, seats, view, font);
  drawSectionNames(pen, hall, view, font);
  pen.strokeStyle = ink;
  for (const seat of seats.filter((each) => stateOf(each) === 'chosen')) {
    circle(pen, seat, Math.max(0.48 * pitch, 3 / view.scale));
    pen.fill();
  }
  if (cursor) {
    pen.lineWidth = 2 / view.scale;
    circle(pen, cursor, 0.58 * pitch);
    pen.stroke();
  }
  if (view.scale * pitch < seat_labels_from) return;
  pen.textAlign = 'center';
  pen.font = font(0.34 * pitch);
  for (const seat of seats.filter((each) => stateOf(each) !== 'taken' && each.kind !== 'unsold')) {
    pen.fillStyle = stateOf(seat) === 'chosen' ? paper : isOutlined(stateOf(seat)) ? ink : '#fff';
    pen.fillText(seat.label, seat.x, seat.y, 0.7 * pitch);
  }
}
