import { durationText, formatCount, formatSoon } from '@/lib/format';

const minute_ms = 60_000;
const roughly = (ms: number): string => (ms < minute_ms ? 'less than a minute' : `about ${durationText(Math.round(ms / minute_ms) * minute_ms)}`);

export const words = {
  title: 'This show has a waiting room',
  signInFirst: 'Sign in to take a place. Everyone who joins before the sale opens has the same chance.',
  signIn: 'Sign in to join',
  joining: 'Finding your place…',
  early: 'You are in the waiting room',
  opens: (ms: number): string => `The sale opens in ${roughly(ms)}. Everyone here by then is put in random order.`,
  position: (position: number): string => `You are number ${formatCount(position)} in line`,
  estimate: (ms: number): string => `Estimated wait: ${roughly(ms)}.`,
  stay: 'Keep this page open. Reloading it does not cost your place.',
  admitted: 'It is your turn',
  until: (at: string): string => `You can order until ${formatSoon(new Date(at))}.`,
  outside: 'You are no longer in line',
  leave: 'Leave the line',
  rejoin: 'Join the line again',
};
