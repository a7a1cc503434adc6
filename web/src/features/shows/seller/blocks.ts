// Turns the rows-and-seats form into the CSV that the server imports.
import { sellerTexts } from './texts';

const words = sellerTexts.seats;
const seats_max = 250_000;

export type Block = Record<keyof typeof words.labels, string>;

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
    const refusal = (cause: string) => new Error(`${words.block(i + 1)}: ${cause}`);
    const [rows, seats] = [Number(block.rows), Number(block.seats)];
    const aisles = new Set(block.aisles.split(/[\s,;]+/).filter(Boolean).map(Number));
    let row = block.firstRow.trim().toUpperCase();
    if (!block.section.trim() || !block.category.trim()) throw refusal(words.badNames);
    if (!isCount(rows) || !isCount(seats)) throw refusal(words.badCount);
    if (!/^(\d{1,6}|[A-Z]{1,3})$/.test(row)) throw refusal(words.badRow);
    if (![...aisles].every((seat) => isCount(seat) && seat < seats)) throw refusal(words.badAisles);
    if (lines.length + rows * seats > seats_max) throw new Error(words.tooMany(seats_max));
    for (let left = rows; left > 0; --left, row = nextRow(row)) {
      const place = `${quoted(block.section.trim())},${row}`;
      if (known.has(place)) throw refusal(words.repeatedRow(row));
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
