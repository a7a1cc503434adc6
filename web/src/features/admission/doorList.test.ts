import { expect, test } from 'vitest';
import { orderMatcher } from './doorList';

const order = (name: string) => ({ orderId: '', orderNumber: '48213-90571', name });

test.each([
  ['muller', 'Zoë Müller'],
  ['Mueller, Zoe', 'Zoë Müller'],
  ['müller', 'Zoe Mueller'],
  ['strasse', 'Jo Straße'],
  ["o'brien", 'Pat O’Brien'],
  ['lukasz', 'Łukasz Nowak'],
  ['manu', 'Manuel Bauer'],
  ['el bau', 'Manuel Bauer'],
  ['山田', '山田 太郎'],
  ['48213 90571', ''],
])('"%s" finds "%s"', (query, name) => expect(orderMatcher(query)(order(name))).toBe(true));

test.each(['', ' ', 'zoe schmidt', '48213'])('"%s" finds nobody', (query) =>
  expect(orderMatcher(query)(order('Zoë Müller'))).toBe(false),
);
