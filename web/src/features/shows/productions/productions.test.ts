import { expect, test } from 'vitest';
import type { Show } from '../api';
import { cardsOf } from '../cards';
import { dates_max, datesOf } from './series';

const series = { first: '2047-10-25', last: '2047-11-02', time: '19:30', weekdays: [0, 6] };

test('a series has the chosen weekdays up to its last day, at one time also when the clocks change', () => {
  expect(datesOf(series)).toEqual(['2047-10-26T19:30', '2047-10-27T19:30', '2047-11-02T19:30']);
  expect(datesOf({ ...series, first: '2047-10-26', last: '' })).toEqual(['2047-10-26T19:30']);
});

test('an incomplete series is empty, and an endless one stops just above the limit', () => {
  for (const change of [{ first: '' }, { time: '' }, { weekdays: [] }, { last: '2047-10-01' }]) expect(datesOf({ ...series, ...change })).toEqual([]);
  expect(datesOf({ ...series, first: '0002-01-01' })).toHaveLength(dates_max + 1);
});

test('a production has one card, led by its first date that can be bought', () => {
  const show = (id: string, over: Partial<Show>): Show => ({ id, startsAtUtc: id, status: 'on_sale', soldOut: false, productionId: 'p', ...over }) as Show;
  const cards = cardsOf([show('1', { status: 'cancelled' }), show('2', { productionId: undefined }), show('3', { soldOut: true }), show('5', {}), show('4', {})]);
  expect(cards.map(({ id, lead, dates }) => [id, lead.id, dates.length])).toEqual([['p', '4', 4], ['2', '2', 1]]);
});
