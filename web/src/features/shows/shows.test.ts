import { beforeEach, expect, test } from 'vitest';
import { loadOrganiserMessages } from '@/lib/language';
import { applyUpdate } from './availability';
import { stageSide, unpack } from './map/hall';
import { csvOf, nextRow } from './seller/blocks';

beforeEach(loadOrganiserMessages);

const block = { section: 'Left, "upper"', firstRow: 'z', rows: '1', seats: '3', aisles: '1', category: 'A' };

test('changes flip runs of seats across bytes', () => {
  const bits = applyUpdate(new Uint8Array(), { free: '/38=' });
  expect([...applyUpdate(bits, { changes: [6, 3, 6, 1] })]).toEqual([0x3f, 0xfe]);
});

test('rows count on in numbers or letters', () => {
  expect(['9', '01', 'A', 'Z', 'AZ', 'ZZ'].map(nextRow)).toEqual(['10', '02', 'B', 'AA', 'BA', 'AAA']);
});

test('an aisle of the form is a gap in the positions', () => {
  expect(csvOf([block]).split('\n').slice(1)).toEqual([-2, 0, 1].map((x, i) => `"Left, ""upper""",Z,${i + 1},"A",${x}`));
});

test('the form names the block that is wrong', () => {
  expect(() => csvOf([block, block])).toThrow('Block 2: this section already has a row Z.');
  expect(() => csvOf([{ ...block, rows: '1.5' }])).toThrow('whole numbers');
  expect(() => csvOf([{ ...block, rows: '1000000000' }])).toThrow('at most 250,000');
});

test('the stage is where the rows are counted from, and an arena has none', () => {
  const sideOf = (...sections: Record<string, number>[]) => {
    const rows = sections.flatMap((heights, section) => Object.entries(heights).map(([row, y]) => ({ section, row, lines: [{ category: 0, x: 0, y, dx: 10, dy: 0, seats: ['1', '2'] }] })));
    return stageSide(unpack({ firstTicketId: '0', categories: ['A'], sections: sections.map(() => 'Block'), rows }));
  };
  expect(sideOf({ Z: 0, AA: 10 })).toBe('top');
  expect(sideOf({ 10: 0, 9: 10 })).toBe('bottom');
  expect(sideOf({ B: 0, A: 10 }, { A: 90, B: 100 })).toBeUndefined();
});
