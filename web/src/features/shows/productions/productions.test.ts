import { expect, test } from 'vitest';
import type { Show } from '../api';
import { cardsOf } from '../cards';
import { dates_max, datesOf } from './series';

const series = { first: '2047-10-25', last: '2047-11-02', time: '19:30', weekdays: [0, 6] };

test('a series has the chosen weekdays up to its last day, at one time also when the clocks change', () => {
  expect(datesOf(series)).toEqual(['2047-10-26T19:30', '2047-10-27T19:30', '2047-11-02T19:30']);
  expect(datesOf({ ...series, first: '2047-10-26', last: '' })).toEqual(['2047-10-26T19:30']);
});

test('a series of slots has each day’s times, except those that have passed today', () => {
  const slots = { ...series, first: '2047-10-26', last: '2047-10-27', time: '10:00', slots: { until: '11:40', every: '45' } };
  expect(datesOf(slots, '2047-10-26T10:50').map((date) => date.slice(8))).toEqual(['26T11:30', '27T10:00', '27T10:45', '27T11:30']);
  expect(datesOf({ ...slots, slots: { until: '11:40', every: '0' } })).toEqual([]);
});

test('an incomplete series is empty, and an endless one stops just above the limit', () => {
  for (const change of [{ first: '' }, { time: '' }, { weekdays: [] }, { last: '2047-10-01' }]) expect(datesOf({ ...series, ...change })).toEqual([]);
  expect(datesOf({ ...series, first: '0002-01-01' })).toHaveLength(dates_max + 1);
});

test('a production has one card, also if a later page has it again', () => {
  const show = (id: string, productionId?: string): Show => ({ id, productionId }) as Show;
  expect(cardsOf([show('1', 'p'), show('2'), show('3', 'p')]).map(({ id }) => id)).toEqual(['1', '2']);
});
