import { act, renderHook } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { learnFromDeadline, learnServerTime, useRemaining } from './clock';

const pass = (ms: number) => act(() => void vi.advanceTimersByTime(ms));

test('a countdown that a jump of this clock has ended goes on when the server has said its time', () => {
  vi.useFakeTimers();
  learnServerTime(Date.now());
  const until = new Date(Date.now() + 600_000).toISOString();
  const { result, unmount } = renderHook(() => useRemaining(until));
  const seconds = () => Math.ceil(result.current / 1000);
  vi.setSystemTime(Date.now() + 3_600_000);
  pass(1_000);
  expect(seconds()).toBe(0); // it may have slept: the page can't tell
  learnFromDeadline(until, 599_000);
  pass(1_100); // it wakes just after the second
  expect(seconds()).toBe(598);
  pass(5_000);
  expect(seconds()).toBe(593);
  unmount();
  expect(vi.getTimerCount()).toBe(0);
});
