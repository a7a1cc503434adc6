import { onlineManager } from '@tanstack/react-query';
import '@testing-library/jest-dom/vitest';
import { cleanup, configure, prettyDOM } from '@testing-library/react';
import { afterEach, beforeEach, vi } from 'vitest';
import { FakeFeed } from './FakeFeed';

// A busy machine is slow, not wrong.
configure({ asyncUtilTimeout: 20_000 });
// By default every poll of a `findBy` formats the whole page for its error. It is printed once instead, if the test fails.
configure({ getElementError: (message) => new Error(message ?? undefined) });

// As in main.tsx, the language comes first. Only the buyer's messages are loaded, so a page that lacks one fails.
const startLanguage = async () => typeof window !== 'undefined' && (await import('@/lib/language')).startLanguage();
await startLanguage();

beforeEach(async () => {
  if (typeof window === 'undefined') return; // a test of files
  FakeFeed.opened = [];
  vi.stubGlobal('scrollTo', () => undefined);
  await startLanguage();
});

afterEach(({ task }) => {
  if (typeof window === 'undefined') return;
  if (task.result?.state === 'fail') console.error(prettyDOM());
  cleanup();
  onlineManager.setOnline(true);
  vi.unstubAllGlobals();
  vi.useRealTimers();
  sessionStorage.clear();
  localStorage.clear();
  window.history.replaceState(null, '', '/');
});

// jsdom lacks it, and a download calls it long after its test has ended.
URL.revokeObjectURL = () => undefined;
