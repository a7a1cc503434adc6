// A large seating plan in pretix's format.
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { repository } from './node';

const categories = ['Parkett vorne', 'Parkett mitte', 'Parkett hinten', 'Balkon vorne', 'Balkon hinten'];

/** pretix's sample if it is there, or else a generated plan with its categories and as many seats. */
export function samplePlan(): Buffer {
  const sample = resolve(repository, process.env.USHER_SAMPLES ?? '../shared/samples', 'seating-plan.json');
  if (existsSync(sample)) return readFileSync(sample);
  console.info('The sample seating plan is absent: using a generated one.');
  const rows = Array.from({ length: 35 }, (_, row) => ({
    row_number: row + 1,
    seats: Array.from({ length: row < 7 ? 31 : 30 }, (__, i) => ({ seat_number: `${row + 1}-${i + 1}`, category: categories[Math.floor(row / 7)], position: { x: 30 * (i < 13 ? i : i + 1), y: 30 * row } })),
  }));
  return Buffer.from(JSON.stringify({ zones: [{ name: 'Floor', rows }] }));
}
