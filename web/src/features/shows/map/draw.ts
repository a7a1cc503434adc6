// Draws the visible part of a hall. From far away, alike neighbours are one stroke.
import { type Hall, pitch, type Point, type Seat, type SeatState } from './hall';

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
const row_labels_from = 11;
const seat_labels_from = 24;

type Pen = CanvasRenderingContext2D;
type StateOf = (seat: Seat) => SeatState;

export const isInView = ({ x, y }: Point, view: View, margin: number): boolean =>
  Math.abs(x - view.x) < view.width / 2 / view.scale + margin && Math.abs(y - view.y) < view.height / 2 / view.scale + margin;

function circle(pen: Pen, { x, y }: Point, radius: number): void {
  pen.beginPath();
  pen.arc(x, y, radius, 0, 2 * Math.PI);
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
    const isTaken = stateOf(seat) === 'taken';
    pen.fillStyle = isTaken ? taken_colour : colourOf(seat.category);
    circle(pen, seat, (isTaken ? 0.18 : 0.4) * pitch);
    pen.fill();
  }
}

function drawLabels(pen: Pen, hall: Hall, seats: Seat[], view: View, font: (size: number) => string): void {
  pen.textAlign = 'left';
  pen.textBaseline = 'bottom';
  pen.font = font(12 / view.scale);
  for (const { name, left, right, top } of hall.sections) {
    const fits = pen.measureText(name).width < right - left + 4 * pitch && view.scale * pitch > 2.5;
    if (fits) pen.fillText(name, left - pitch / 2, top - 0.7 * pitch);
  }
  pen.textBaseline = 'middle';
  if (view.scale * pitch < row_labels_from) return;
  pen.textAlign = 'right';
  pen.font = font(Math.min(0.7 * pitch, 13 / view.scale));
  for (const seat of seats) if (seat === seat.row.seats[0]) pen.fillText(seat.row.label, seat.x - 0.8 * pitch, seat.y, 2 * pitch);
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

  const seats = hall.seats.filter((seat) => isInView(seat, view, pitch));
  (view.scale * pitch < dots_from ? drawStrokes : drawDots)(pen, seats, stateOf);
  pen.fillStyle = pen.strokeStyle = ink;
  drawLabels(pen, hall, seats, view, font);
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
  for (const seat of seats.filter((each) => stateOf(each) !== 'taken')) {
    pen.fillStyle = stateOf(seat) === 'chosen' ? paper : '#fff';
    pen.fillText(seat.label, seat.x, seat.y, 0.7 * pitch);
  }
}
