import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vitest/config';
import { catalogues, chunkName } from './scripts/catalogues';
import { earlyScripts } from './scripts/earlyScripts';
import { embedScript } from './scripts/embedScript';
import { offlineWorker } from './scripts/offlineWorker';
import { precompress } from './scripts/precompress';
import { sharedChunkOf } from './scripts/sharedChunks';

// Babel is slow, so only files with messages pass through it. Outside development a message's text is
// left to the catalogues.
const macros = (file: string, mode: string) => ({
  plugins: existsSync(file) && /@lingui\/\w+\/macro/.test(readFileSync(file, 'utf8')) ? [['@lingui/babel-plugin-lingui-macro', { stripMessageField: mode !== 'development' }]] : [],
});

export default defineConfig(({ mode }) => ({
  plugins: [react({ babel: (id) => macros(id.replace(/\?.*/, ''), mode) }), catalogues(), earlyScripts(), offlineWorker(), embedScript(), precompress()],
  css: { modules: { generateScopedName: '[hash:base64:5]' } },
  resolve: { alias: { '@': fileURLToPath(new URL('./src', import.meta.url)) } },
  build: {
    target: 'es2022',
    cssCodeSplit: false, // one file costs less than the requests for its parts
    modulePreload: { polyfill: false },
    assetsInlineLimit: 0, // the Content-Security-Policy allows no data: fonts
    reportCompressedSize: false,
    rollupOptions: { output: { chunkFileNames: chunkName, manualChunks: sharedChunkOf, onlyExplicitManualChunks: true, experimentalMinChunkSize: 700 } }, // bytes; a smaller file costs more than it saves
  },
  server: {
    proxy: { '/api': process.env.USHER_URL ?? 'http://127.0.0.1:3000' },
  },
  test: {
    environment: 'jsdom',
    include: ['src/**/*.test.{ts,tsx}'],
    setupFiles: ['src/testing/setup.ts'],
    css: { modules: { classNameStrategy: 'non-scoped' } },
    restoreMocks: true,
    // One process loads jsdom and React once. Each file still gets fresh copies of the page's modules, and of
    // Lingui, which keeps the loaded messages.
    poolOptions: { forks: { singleFork: true } },
    server: { deps: { inline: ['@lingui/core'] } },
    testTimeout: 60_000,
  },
}));
