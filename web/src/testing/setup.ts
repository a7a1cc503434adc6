import '@testing-library/jest-dom/vitest';
import { cleanup, configure } from '@testing-library/react';
import { afterEach, beforeEach, vi } from 'vitest';
import { FakeFeed } from './FakeFeed';

// A busy machine is slow, not wrong.
configure({ asyncUtilTimeout: 20_000 });

// As in main.tsx, the language comes first. Only the buyer's messages are loaded, so a page that lacks one fails.
const startLanguage = async () => typeof window !== 'undefined' && (await import('@/lib/language')).startLanguage();
await startLanguage();

beforeEach(async () => {
  if (typeof window === 'undefined') return; // a test of files
  FakeFeed.opened = [];
  vi.stubGlobal('scrollTo', () => undefined);
  await startLanguage();
});

afterEach(() => {
  if (typeof window === 'undefined') return;
  cleanup();
  vi.unstubAllGlobals();
  vi.useRealTimers();
  sessionStorage.clear();
  localStorage.clear();
  window.history.replaceState(null, '', '/');
});
