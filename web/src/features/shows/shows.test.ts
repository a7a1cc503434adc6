import { expect, test } from 'vitest';
import { applyUpdate } from './availability';
import { stageSide, unpack } from './map/hall';

test('changes flip runs of seats across bytes', () => {
  const bits = applyUpdate(new Uint8Array(), { free: '/38=' });
  expect([...applyUpdate(bits, { changes: [6, 3, 6, 1] })]).toEqual([0x3f, 0xfe]);
});

test('a changed plan has its rows in order, and each seat keeps the index of its ID', () => {
  const piece = (position: number, x: number, seats: string[]) => ({ section: 0, row: 'A', position, lines: [{ category: 0, x, y: 0, dx: 10, dy: 0, seats }] });
  const rows = [piece(1, 10, ['1', '2']), { ...piece(0, 0, ['']), row: '', absent: true }, piece(0, 0, ['0'])];
  const hall = unpack({ firstTicketId: '0', categories: ['A'], sections: ['Stalls'], rows });
  expect(hall.sections[0]?.rows.map((row) => row.seats.map(({ label, index }) => `${label}@${index}`))).toEqual([['0@3', '1@0', '2@1']]);
  expect(hall.places.map((seat) => seat?.label)).toEqual(['1', '2', undefined, '0']);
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
