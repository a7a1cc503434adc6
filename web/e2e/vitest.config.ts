// End-to-end tests against a real node, whose program USHER_BIN names. A NAME.e2e.ts needs Chromium and the
// built page (npm run build), and a NAME.api.ts needs neither. NAME.long.* run only with USHER_TEST_LONG=1.
import { defineConfig } from 'vitest/config';
import { is_long_run } from './support/longRun.ts';

export default defineConfig({
  test: {
    include: process.env.USHER_LIVE_HOME ? ['e2e/*.live.ts'] : ['e2e/**/*.{e2e,api}.ts'], // see tests/deploy/go_live
    exclude: is_long_run ? [] : ['**/*.long.*'],
    setupFiles: ['e2e/support/checkResponses.ts'],
    environment: 'node',
    fileParallelism: false, // each file has a node and a browser of its own: two would be slow twice
    testTimeout: 120_000, // a busy machine is slow, not wrong
    hookTimeout: 120_000,
    expect: { poll: { timeout: 30_000, interval: 100 } },
  },
});
