import { expect, test } from 'vitest';
import { instantAtVenue, timeBeside, venueTime } from './venueTime';

test('a show’s time has the server’s format, whatever it is made from', () => {
  const when = 'Tue 04 Jun 2047, 00:05 (Asia/Kolkata)';
  expect(venueTime('2047-06-04T00:05', 'Asia/Kolkata')).toBe(when);
  expect(venueTime('2047-06-04T00:05+05:30', 'Asia/Kolkata')).toBe(when);
  expect(instantAtVenue('2047-06-03T18:35:00.000Z', 'Asia/Kolkata')).toBe(when);
  expect(instantAtVenue('2047-06-03T18:35:00.000Z', 'Not/Known')).toBe('Mon 03 Jun 2047, 18:35 (UTC)');
  expect(timeBeside('2047-06-04T18:45', '2047-06-04T19:30')).toBe('18:45');
});
