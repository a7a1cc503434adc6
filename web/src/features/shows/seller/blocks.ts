// Turns the rows-and-seats form into the CSV that the server imports.
import { t } from '@lingui/core/macro';
import { formatCount } from '@/lib/format';

const seats_max = 250_000;

export type Block = Record<'section' | 'firstRow' | 'rows' | 'seats' | 'aisles' | 'category', string>;

/** 9 is followed by 10, and Z by AA. */
export function nextRow(label: string): string {
  if (/^\d+$/.test(label)) return String(Number(label) + 1).padStart(label.length, '0');
  if (label === '') return 'A';
  const head = label.slice(0, -1);
  return label.endsWith('Z') ? `${nextRow(head)}A` : head + String.fromCharCode(label.charCodeAt(head.length) + 1);
}

const isCount = (n: number) => Number.isInteger(n) && n > 0;
const quoted = (text: string) => `"${text.replaceAll('"', '""')}"`;

/** Throws an error for the seller. Rows are centred within their section. */
export function csvOf(blocks: Block[]): string {
  const lines: string[] = [];
  const known = new Set<string>();
  for (const [i, block] of blocks.entries()) {
    const number = i + 1;
    const [rows, seats] = [Number(block.rows), Number(block.seats)];
    const aisles = new Set(block.aisles.split(/[\s,;]+/).filter(Boolean).map(Number));
    let row = block.firstRow.trim().toUpperCase();
    if (!block.section.trim() || !block.category.trim()) throw new Error(t`Block ${number}: section and category are required.`);
    if (!isCount(rows) || !isCount(seats)) throw new Error(t`Block ${number}: rows and seats per row must be whole numbers above 0.`);
    if (!/^(\d{1,6}|[A-Z]{1,3})$/.test(row)) throw new Error(t`Block ${number}: the first row must be a number or up to three letters.`);
    if (![...aisles].every((seat) => isCount(seat) && seat < seats)) throw new Error(t`Block ${number}: aisles must be seat numbers within the row, such as 4, 12.`);
    if (lines.length + rows * seats > seats_max) throw new Error(t`A show can have at most ${{ most: formatCount(seats_max) }} seats.`);
    for (let left = rows; left > 0; --left, row = nextRow(row)) {
      const place = `${quoted(block.section.trim())},${row}`;
      if (known.has(place)) throw new Error(t`Block ${number}: this section already has a row ${row}.`);
      known.add(place);
      let x = -(seats + aisles.size) / 2;
      for (let seat = 1; seat <= seats; ++seat) {
        lines.push(`${place},${seat},${quoted(block.category)},${x}`);
        x += aisles.has(seat) ? 2 : 1;
      }
    }
  }
  return `section,row,seat,category,x\n${lines.join('\n')}`;
}
