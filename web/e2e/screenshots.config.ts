// `npm run screenshots`: every page, both themes, two widths, into web/screenshots.
// SHOTS=guide replaces the pictures of the guides in docs/images instead.
import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: { include: [process.env.SHOTS === 'guide' ? 'e2e/guidePictures.ts' : 'e2e/screenshots.ts'], environment: 'node', testTimeout: 600_000, hookTimeout: 60_000 },
});
