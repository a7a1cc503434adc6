// The rows of a block: their numbering, and changes that keep what is known of each seat.
import { pitch } from '../map/hall';
import { type DrawnRow, type DrawnSeat, newId, type Piece } from './drawing';

export const row_pitch = 1.2 * pitch;
const aisle_min = 1.5 * pitch;

/** Each rule gives the number of seat `i` among `count`, counted from 0. */
const rules = {
  ascending: (i: number): number => i,
  descending: (i: number, count: number): number => count - 1 - i,
  odd: (i: number): number => 2 * i,
  inward: (i: number, count: number): number => (2 * i < count ? 2 * i : 2 * (count - i) - 1),
  outward: (i: number, count: number): number => {
    const odd = Math.ceil(count / 2);
    return i < odd ? 2 * (odd - 1 - i) : 2 * (i - odd) + 1;
  },
};
export type Rule = keyof typeof rules;

export interface Numbering {
  rule: Rule;
  first: number;
}

export const labelsFor = ({ rule, first }: Numbering, count: number): string[] =>
  Array.from({ length: count }, (_, i) => String(first + rules[rule](i, count)));

export const labelsOf = (row: DrawnRow): string[] => row.seats.map(({ label }) => label);

/** Undefined if the row follows no rule. */
export function numberingOf(row: DrawnRow): Numbering | undefined {
  const labels = labelsOf(row);
  const first = Math.min(...labels.map(Number));
  return (Object.keys(rules) as Rule[])
    .map((rule) => ({ rule, first }))
    .find((numbering) => labelsFor(numbering, labels.length).join() === labels.join());
}

/** 9 is followed by 10, and Z by AA. */
export function nextRow(label: string): string {
  const [, head = '', digits] = /^(.*?)(\d+)$/.exec(label) ?? [];
  if (digits) return head + String(Number(digits) + 1).padStart(digits.length, '0');
  if (label === '') return 'A';
  if (!/^([A-Z]{1,3}|[a-y])$/.test(label)) return `${label} 2`;
  const rest = label.slice(0, -1);
  if (label.endsWith('Z')) return `${nextRow(rest)}A`;
  return rest + String.fromCharCode(label.charCodeAt(rest.length) + 1);
}

export function unusedAfter(label: string, used: string[]): string {
  const known = new Set(used.map((each) => each.toLowerCase()));
  let next = nextRow(label);
  while (known.has(next.toLowerCase())) next = nextRow(next);
  return next;
}

export const longestRow = ({ rows }: Piece): DrawnRow =>
  rows.reduce((a, b) => (b.seats.length > a.seats.length ? b : a), { label: '', seats: [] });

export const lengthOf = ({ seats }: DrawnRow): number =>
  Math.abs((seats.at(-1)?.x ?? 0) - (seats[0]?.x ?? 0));

/** How many seats lie before each aisle. */
export const aislesOf = ({ seats }: DrawnRow): number[] =>
  seats.flatMap((seat, i) => (Math.abs(seat.x - (seats[i - 1] ?? seat).x) > aisle_min ? i : []));

const directionOf = ({ seats }: DrawnRow): number =>
  Math.sign((seats.at(-1)?.x ?? 0) - (seats[0]?.x ?? 0)) || 1;

const middleOf = ({ seats }: DrawnRow): number => ((seats[0]?.x ?? 0) + (seats.at(-1)?.x ?? 0)) / 2;

export const copyOf = (seat: DrawnSeat): DrawnSeat => ({ ...seat, id: newId(), place: undefined });

export function withAisles(row: DrawnRow, aisles: number[]): DrawnRow {
  const steps = row.seats.map((_, i) => i + aisles.filter((before) => before <= i).length);
  const half = (steps.at(-1) ?? 0) / 2;
  const xOf = (step = 0): number => middleOf(row) + directionOf(row) * (step - half) * pitch;
  return { ...row, seats: row.seats.map((seat, i) => ({ ...seat, x: xOf(steps[i]) })) };
}

/** The seats stay where they are, and get other labels. */
export const relabelled = (row: DrawnRow, labels: string[]): DrawnRow => ({
  ...row,
  seats: row.seats.map((seat, i) => ({ ...seat, label: labels[i] ?? seat.label })),
});

/** A label that the row has already names the same seat. The first of those stays where it is. */
export function withLabels(row: DrawnRow, labels: string[]): DrawnRow {
  const known = new Map(row.seats.map((seat, i) => [seat.label, { seat, i }]));
  const isRenaming = labels.every((label, i) => (known.get(label)?.i ?? i) === i);
  if (labels.length === row.seats.length && isRenaming) return relabelled(row, labels);
  const [model] = row.seats;
  if (!model) return row;
  const step = directionOf(row) * pitch;
  const seats: DrawnSeat[] = [];
  for (const [i, label] of labels.entries()) {
    const [own, before] = [known.get(label), known.get(labels[i - 1] ?? '')];
    const previous = seats.at(-1);
    const gap = own && before && own.i > before.i ? own.seat.x - before.seat.x : step;
    const seat = own?.seat ?? { ...copyOf(previous ?? model), kind: 'ordinary', label };
    seats.push({ ...seat, x: previous ? previous.x + gap : 0 });
  }
  const anchor = seats.find(({ label }) => known.has(label));
  const shift = anchor ? (known.get(anchor.label)?.seat.x ?? 0) - anchor.x : model.x;
  return { ...row, seats: seats.map((seat) => ({ ...seat, x: seat.x + shift })) };
}

/** It keeps its middle, its aisles and its numbering. */
export function resized(row: DrawnRow, count: number): DrawnRow {
  const numbering = numberingOf(row);
  const labels = numbering ? labelsFor(numbering, count) : labelsOf(row).slice(0, count);
  while (labels.length < count) labels.push(unusedAfter(labels.at(-1) ?? '0', labels));
  const next = withLabels(row, labels);
  const shift = middleOf(row) - middleOf(next);
  const seats = next.seats.map((seat) => ({ ...seat, x: seat.x + shift }));
  return withAisles({ ...next, seats }, aislesOf(row));
}

/** The copy goes behind the last row, under the next free name. */
export function withCopyOf(rows: DrawnRow[], row: DrawnRow): DrawnRow[] {
  const yOf = (each: DrawnRow | undefined): number => each?.seats[0]?.y ?? 0;
  const step = rows.length > 1 ? yOf(rows.at(-1)) - yOf(rows.at(-2)) : 0;
  const side = Math.sign(yOf(rows.at(-1)) - yOf(rows[0])) || 1;
  const edge = side * Math.max(...rows.map((each) => side * yOf(each)));
  const shift =
    edge + side * Math.max(Math.abs(step), rows.length > 1 ? pitch : row_pitch) - yOf(row);
  const labels = rows.map(({ label }) => label);
  const seats = row.seats.map((seat) => ({ ...copyOf(seat), y: seat.y + shift }));
  return [...rows, { label: unusedAfter(labels.at(-1) ?? '', labels), seats }];
}

export function withRowCount(rows: DrawnRow[], count: number): DrawnRow[] {
  let next = rows.slice(0, count);
  const last = rows.at(-1);
  if (!last) return next;
  const model = {
    ...last,
    seats: last.seats.map((seat): DrawnSeat => ({ ...seat, kind: 'ordinary' })),
  };
  while (next.length < count) next = withCopyOf(next, model);
  return next;
}

export function lettered(rows: DrawnRow[], first: string): DrawnRow[] {
  let label: string | undefined;
  return rows.map((row) => ({
    ...row,
    label: (label = label === undefined ? first : nextRow(label)),
  }));
}
