import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vitest/config';
import { catalogues, chunkName } from './scripts/catalogues.ts';
import { earlyScripts } from './scripts/earlyScripts.ts';
import { embedScript } from './scripts/embedScript.ts';
import { messageMacros } from './scripts/messageMacros.ts';
import { offlineWorker } from './scripts/offlineWorker.ts';
import { precompress } from './scripts/precompress.ts';
import { sharedChunks } from './scripts/sharedChunks.ts';

export default defineConfig(({ mode }) => ({
  plugins: [messageMacros(mode), react(), catalogues(), earlyScripts(), offlineWorker(), embedScript(), precompress()],
  css: { modules: { generateScopedName: '[hash:base64:5]' } },
  resolve: { alias: { '@': fileURLToPath(new URL('./src', import.meta.url)) } },
  build: {
    target: 'es2022',
    cssTarget: ['chrome111', 'firefox113', 'safari15.4', 'ios15.4'], // the first with oklch()
    cssCodeSplit: false, // one file costs less than the requests for its parts
    modulePreload: { polyfill: false },
    assetsInlineLimit: 0, // the Content-Security-Policy allows no data: fonts
    reportCompressedSize: false,
    rolldownOptions: { preserveEntrySignatures: false, output: { chunkFileNames: chunkName, codeSplitting: sharedChunks } },
  },
  server: {
    proxy: { '/api': process.env.USHER_URL ?? 'http://127.0.0.1:3000' },
  },
  test: {
    environment: 'jsdom',
    include: ['src/**/*.test.{ts,tsx}'],
    setupFiles: ['src/testing/freshModules.ts', 'src/testing/setup.ts'],
    css: { modules: { classNameStrategy: 'non-scoped' } },
    restoreMocks: true,
    // One process loads jsdom and React once. Each file still gets fresh copies of the page's modules, and of
    // Lingui, which keeps the loaded messages.
    maxWorkers: 1,
    isolate: false,
    server: { deps: { inline: ['@lingui/core'] } },
    testTimeout: 60_000,
  },
}));
