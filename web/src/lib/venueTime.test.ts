import { i18n } from '@lingui/core';
import { afterEach, expect, test } from 'vitest';
import { instantAtVenue, timeBeside, venueTime } from './venueTime';
import { ownZone } from './zones';

const readIn = (region: string) => i18n.activate('en', [region]);
const plain = (text: string) => text.replace(/\s/g, ' ');

afterEach(() => readIn('en-US'));

test('a show’s time is the venue’s, whatever it is made from', () => {
  readIn('en-US');
  const when = 'Tue, Jun 4, 2047, 12:05 AM (Kathmandu time)';
  expect(plain(venueTime('2047-06-04T00:05', 'Asia/Kathmandu'))).toBe(when);
  expect(plain(venueTime('2047-06-04T00:05+05:45', 'Asia/Kathmandu'))).toBe(when);
  expect(plain(instantAtVenue('2047-06-03T18:20:00.000Z', 'Asia/Kathmandu'))).toBe(when);
  expect(plain(instantAtVenue('2047-06-03T18:35:00.000Z', 'Not/Known'))).toMatch(/^Mon, Jun 3, 2047, 6:35 PM( \(UTC\))?$/);
});

test('the reader’s region decides between 12 and 24 hours', () => {
  readIn('en-US');
  expect(plain(timeBeside('2047-06-04T18:45', '2047-06-04T19:30'))).toBe('6:45 PM');
  readIn('en-GB');
  expect(timeBeside('2047-06-04T18:45', '2047-06-04T19:30')).toBe('18:45');
});

test('a reader in the venue’s zone is not told the zone', () => {
  expect(venueTime('2047-06-04T19:30', ownZone())).not.toContain('(');
});
