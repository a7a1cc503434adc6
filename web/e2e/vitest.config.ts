// End-to-end tests: real browsers against a real node. USHER_BIN names the binary; the page must
// have been built (npm run build).
import { defineConfig } from 'vitest/config';

// Typography, many tabs, the example application and a whole season are slow, and run with the long tests.
const long = ['e2e/reading.e2e.ts', 'e2e/tabs.e2e.ts', 'e2e/blog.e2e.ts', 'e2e/season.e2e.ts'];

export default defineConfig({
  test: {
    include: ['e2e/**/*.e2e.ts'],
    exclude: process.env.USHER_E2E_QUICK ? long : [],
    setupFiles: ['e2e/support/checkResponses.ts'],
    environment: 'node',
    fileParallelism: false, // each file has a node and a browser of its own: two would be slow twice
    testTimeout: 120_000, // a busy machine is slow, not wrong
    hookTimeout: 120_000,
    expect: { poll: { timeout: 30_000 } },
  },
});
