import { beforeEach, describe, expect, test } from 'vitest';
import { loadOrganiserMessages } from '@/lib/language';
import type { SeatPlan, ShowCategory } from '../api';
import { unpack } from '../map/hall';
import { drawn_seats_max, faultOf, type Lock, pieces_max } from './checks';
import { type Drawing, hallOf, type Piece, seatsOf } from './drawing';
import { duplicate, pieceFor } from './pieces';
import { drawingOf } from './planFile';
import { categorySteps, withCategories } from './prices';
import * as rows from './rows';

beforeEach(loadOrganiserMessages);

const block = (change: Partial<Piece> = {}): Piece => ({
  ...pieceFor([], 'block', 'Adult'),
  ...change,
});
const firstRow = () => rows.longestRow(block());
const withRow = (
  piece: Piece,
  change: (row: Piece['rows'][number]) => Piece['rows'][number],
): Drawing => [{ ...piece, rows: piece.rows.map((row, i) => (i === 0 ? change(row) : row)) }];

/** As the server stores it: positions are whole numbers. */
function stored(drawing: Drawing): SeatPlan {
  const { sections } = hallOf(drawing, ['Adult']);
  const packed = sections.flatMap((each, section) =>
    each.rows.map((row) => ({
      section,
      row: row.label,
      lines: row.seats.map(({ x, y, label }) => ({
        category: 0,
        x: Math.round(x),
        y: Math.round(y),
        dx: 0,
        dy: 0,
        seats: [label],
      })),
    })),
  );
  return {
    firstTicketId: '0',
    categories: ['Adult'],
    sections: sections.map(({ name }) => name),
    rows: packed,
  };
}

test('rows count on in numbers or letters', () => {
  expect(['9', '01', 'A', 'Z', 'AZ', 'ZZ', 'Box 9', 'Box'].map(rows.nextRow)).toEqual([
    '10',
    '02',
    'B',
    'AA',
    'BA',
    'AAA',
    'Box 10',
    'Box 2',
  ]);
});

test.each([
  ['ascending', '1 2 3 4 5'],
  ['descending', '5 4 3 2 1'],
  ['odd', '1 3 5 7 9'],
  ['inward', '1 3 5 4 2'],
  ['outward', '5 3 1 2 4'],
] as const)('the rule %s numbers a row %s, and is recognised', (rule, labels) => {
  const row = rows.relabelled(rows.resized(firstRow(), 5), rows.labelsFor({ rule, first: 1 }, 5));
  expect(rows.labelsOf(row).join(' ')).toBe(labels);
  expect(rows.numberingOf(row)).toEqual({ rule, first: 1 });
});

test('a longer row keeps its rule, its aisle, and what is known of each number', () => {
  const row = rows.withAisles(
    rows.relabelled(rows.resized(firstRow(), 4), ['1', '3', '4', '2']),
    [2],
  );
  const longer = rows.resized(row, 6);
  expect(rows.labelsOf(longer)).toEqual(['1', '3', '5', '6', '4', '2']);
  expect(rows.aislesOf(longer)).toEqual([2]);
  expect(longer.seats.at(-1)?.id).toBe(row.seats.at(-1)?.id);
});

test('a seat that is added before the first moves no other', () => {
  const row = firstRow();
  const { seats } = rows.withLabels(row, ['0', ...rows.labelsOf(row)]);
  expect(seats.slice(1)).toEqual(row.seats);
  expect(seats[0]?.x).toBe((row.seats[0]?.x ?? 0) - 10);
});

test.each([
  [0, 0],
  [90, 0],
  [0, 1 / 80],
  [205, 1 / 120],
])(
  'a stored block at %i degrees opens where it was, and a new row follows its curve',
  (rotation, bend) => {
    const drawn = block({ rotation, bend, x: 300, y: 300 });
    const [opened] = drawingOf(unpack(stored([drawn])), true) as [Piece];
    const grown = (piece: Piece) =>
      hallOf([{ ...piece, rows: rows.withRowCount(piece.rows, 6) }], []).seats;
    const expected = grown(drawn);
    const distances = grown(opened).map(({ x, y }, i) =>
      Math.hypot(x - (expected[i]?.x ?? NaN), y - (expected[i]?.y ?? NaN)),
    );
    expect(Math.max(...distances.slice(0, 50))).toBeLessThan(0.8);
    expect(Math.max(...distances.slice(50))).toBeLessThan(2.5);
    expect(seatsOf(opened).map(({ place }) => place)).toEqual([...Array(50).keys()]);
  },
);

test('a taken seat can move, but keeps its labels and its category', () => {
  const [piece] = drawingOf(unpack(stored([block()])), true) as [Piece];
  const locks: Lock[] = [{ section: 'Stalls', row: 'A', seat: '5', category: 'Adult', place: 4 }];
  const refusal =
    'Stalls, row A, seat 5 is sold or reserved, so it must keep its name and its category.';
  const changes: Drawing[] = [
    [],
    [{ ...piece, text: 'Circle' }],
    withRow(piece, (row) => rows.resized(row, 4)),
    withRow(piece, (row) => rows.relabelled(row, rows.labelsOf(row).reverse())),
    withRow(piece, (row) => ({
      ...row,
      seats: row.seats.map((seat) => ({ ...seat, category: 'Child' })),
    })),
  ];
  expect(changes.map((after) => faultOf([piece], after, locks))).toEqual(
    changes.map(() => refusal),
  );
  expect(faultOf([piece], [{ ...piece, x: 500, rotation: 90 }], locks)).toBeUndefined();
});

test('no two seats get one name, and a drawing has limits', () => {
  const piece = block();
  expect(faultOf([], [piece, duplicate([piece], piece)], [])).toBeUndefined();
  expect(faultOf([], [piece, block({ text: 'STALLS' })], [])).toMatch(/named “STALLS” already/);
  expect(
    faultOf(
      [],
      withRow(piece, (row) => ({ ...row, label: 'b' })),
      [],
    ),
  ).toMatch(/has a row “B”/);
  expect(
    faultOf(
      [],
      withRow(piece, (row) => rows.withLabels(row, ['1', '1'])),
      [],
    ),
  ).toMatch(/has a seat “1”/);
  expect(faultOf([], Array<Piece>(drawn_seats_max / 50 + 1).fill(piece), [])).toMatch(
    /at most 25,000 seats/,
  );
  expect(faultOf([], Array<Piece>(pieces_max + 1).fill(pieceFor([], 'label', '')), [])).toMatch(
    /at most 1,000 parts/,
  );
});

test('a removed seat leaves a gap, and the aisle beside it stays', () => {
  const row = rows.withAisles(firstRow(), [3]);
  const rest = row.seats.filter(({ label }) => label !== '4');
  expect(
    rows.withLabels(
      row,
      rest.map(({ label }) => label),
    ).seats,
  ).toEqual(rest);
});

describe('standing areas and their categories', () => {
  const adult: ShowCategory = { name: 'Adult', price: 20, seats: 0 };
  const standing: ShowCategory = { name: 'Standing', price: 8, capacity: 50 };
  const child: ShowCategory = { name: 'Child', price: 4, sharesWith: 'Standing' };
  const pit = () => withCategories([pieceFor([], 'standing', '')], [standing])[0] as Piece;
  const prices = new Map([
    ['Standing', '8'],
    ['Adult', '20'],
  ]);
  const steps = (
    categories: ShowCategory[],
    before: Drawing,
    drawing: Drawing,
    status: 'draft' | 'on_sale' = 'on_sale',
  ) =>
    categorySteps({ categories, status }, { before, drawing }, prices, {
      code: 'usd',
      decimals: 2,
    });

  test('areas of one name are one category, which is added only after the plan', () => {
    const seated = { name: 'Adult', price: '20.00' };
    expect(steps([], [], [block(), pit(), pit()])).toEqual({
      beforePlan: [seated],
      afterPlan: [seated, { name: 'Standing', capacity: 100, price: '8.00' }],
    });
    expect(() => steps([], [], [{ ...pit(), text: 'Terrace' }])).toThrow(
      'Enter a price for Terrace.',
    );
    expect(() => steps([{ ...adult, name: 'standing' }], [], [pit()])).toThrow(/cannot be both/);
  });

  test('a capacity that was changed among the prices stays until the areas change', () => {
    const changed = [{ ...standing, capacity: 70 }];
    expect(steps(changed, [pit(), pit()], [pit(), pit()])).toEqual({});
    expect(steps(changed, [pit()], [pit(), pit()]).afterPlan).toEqual([
      { ...standing, capacity: 100 },
    ]);
  });

  test('a renamed area renames its category, and adds no places', () => {
    expect(steps([standing, child], [pit()], [{ ...pit(), text: 'Gallery' }])).toEqual({
      afterPlan: [
        { ...standing, name: 'Gallery', formerName: 'Standing' },
        { ...child, sharesWith: 'Gallery' },
      ],
    });
  });

  test('the places of a removed area are no longer sold, and others stay', () => {
    expect(steps([adult, standing], [pit()], []).afterPlan).toEqual([
      adult,
      { ...standing, capacity: 0 },
    ]);
    expect(steps([adult, standing], [pit()], [], 'draft').afterPlan).toEqual([adult]);
    expect(steps([adult, standing], [], [block()])).toEqual({});
  });
});
