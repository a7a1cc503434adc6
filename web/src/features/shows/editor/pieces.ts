// New pieces, and where they are put.
import { t } from '@lingui/core/macro';
import { pitch, type Point } from '../map/hall';
import { type Drawing, type DrawnRow, hallOf, newId, newPiece, type Piece } from './drawing';
import { copyOf, resized, unusedAfter, withRowCount } from './rows';

const spacing = 3.5 * pitch;

export const pieceNames = (): Record<Piece['kind'], string> => ({
  block: t`Block of rows`,
  table: t`Table`,
  standing: t`Standing area`,
  stage: t`Stage`,
  label: t`Label`,
  shape: t`Shape`,
});

function newRow(label: string, count: number, category: string): DrawnRow {
  const seat = { id: newId(), label: '1', category, kind: 'ordinary' as const, x: 0, y: 0 };
  return resized({ label, seats: [seat] }, count);
}

/** Sizes a table for its seats, and puts them around it clockwise. */
export function laidTable(table: Piece, { seats }: DrawnRow): Piece {
  const perSide = Math.ceil(seats.length / 2);
  const radius = Math.max(1.7 * pitch, (1.15 * pitch * seats.length) / (2 * Math.PI));
  const diameter = Math.round(2 * radius - 1.2 * pitch);
  const at = (i: number): Point => {
    const angle = (2 * Math.PI * i) / seats.length;
    if (table.round) return { x: radius * Math.sin(angle), y: -radius * Math.cos(angle) };
    const side = i < perSide ? 1 : -1;
    return { x: side * ((i % perSide) - (perSide - 1) / 2) * pitch, y: -side * 1.3 * pitch };
  };
  return {
    ...table,
    width: table.round ? diameter : Math.max(2, perSide) * pitch,
    height: table.round ? diameter : 1.4 * pitch,
    rows: [{ label: '', seats: seats.map((seat, i) => ({ ...seat, ...at(i) })) }],
  };
}

function unusedName(drawing: Drawing, wanted: string): string {
  const used = drawing.map(({ text }) => text);
  return used.includes(wanted) ? unusedAfter(wanted, used) : wanted;
}

/** The stage goes above what is there, and anything else below it. */
function placed(drawing: Drawing, piece: Piece): Piece {
  if (drawing.length === 0) return piece;
  const [hall, own] = [hallOf(drawing, []), hallOf([piece], [])];
  const x = (hall.left + hall.right - own.left - own.right) / 2;
  const y =
    piece.kind === 'stage' ? hall.top - spacing - own.bottom : hall.bottom + spacing - own.top;
  return { ...piece, x: piece.x + Math.round(x), y: piece.y + Math.round(y) };
}

export function pieceFor(drawing: Drawing, kind: Piece['kind'], category: string): Piece {
  const named = (text: string, values: Partial<Piece> = {}): Piece =>
    newPiece(kind, { ...values, text: unusedName(drawing, text) });
  const make: Record<Piece['kind'], () => Piece> = {
    block: () => named(t`Stalls`, { rows: withRowCount([newRow('A', 10, category)], 5) }),
    table: () => laidTable(named(`${t`Table`} 1`, { round: true }), newRow('', 6, category)),
    standing: () => named(t`Standing`, { width: 10 * pitch, height: 4 * pitch, capacity: 50 }),
    stage: () => named(t`Stage`, { width: 10 * pitch, height: 3 * pitch }),
    label: () => named(t`Entrance`),
    shape: () => newPiece(kind, { width: 4 * pitch, height: 2 * pitch }),
  };
  return placed(drawing, make[kind]());
}

/** It stands to the right of the original. */
export function duplicate(drawing: Drawing, piece: Piece): Piece {
  const { left, right } = hallOf([piece], []);
  return newPiece(piece.kind, {
    ...piece,
    text: piece.rows.length > 0 ? unusedName(drawing, piece.text) : piece.text,
    x: piece.x + Math.round(right - left + spacing),
    rows: piece.rows.map((row) => ({ ...row, seats: row.seats.map(copyOf) })),
  });
}
