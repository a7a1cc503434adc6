import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import type { Plugin } from 'vite';
import { defineConfig } from 'vitest/config';
import { catalogues, chunkName } from './scripts/catalogues';
import { offlineWorker } from './scripts/offlineWorker';
import { precompress } from './scripts/precompress';
import { reactModules } from './scripts/reactModules';

// `blocking="render"`: the browser paints nothing until the script has run, so the page never flashes
// in the wrong theme.
function paintOnce(): Plugin {
  return {
    name: 'paint-once',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      handler: (html) =>
        html.replace('<script type="module"', '<script type="module" blocking="render"'),
    },
  };
}

// Babel is slow, so only files with messages pass through it. Outside development a message's text is
// left to the catalogues.
const macros = (file: string, mode: string) => ({
  plugins: existsSync(file) && /@lingui\/\w+\/macro/.test(readFileSync(file, 'utf8')) ? [['@lingui/babel-plugin-lingui-macro', { stripMessageField: mode !== 'development' }]] : [],
});

export default defineConfig(({ mode }) => ({
  plugins: [react({ babel: (id) => macros(id.replace(/\?.*/, ''), mode) }), catalogues(), reactModules(), paintOnce(), offlineWorker(), precompress()],
  css: { modules: { generateScopedName: '[hash:base64:5]' } },
  resolve: { alias: { '@': fileURLToPath(new URL('./src', import.meta.url)) } },
  build: {
    target: 'es2022',
    minify: 'terser', // 4 % smaller than esbuild's
    terserOptions: {
      ecma: 2020,
      module: true,
      compress: {
        passes: 3,
        keep_fargs: false,
        pure_getters: true,
        reduce_funcs: false, // functions put where they are called compress worse
        unsafe_arrows: true,
        unsafe_methods: true,
      },
    },
    modulePreload: { polyfill: false },
    assetsInlineLimit: 0, // the Content-Security-Policy allows no data: fonts
    reportCompressedSize: false,
    rollupOptions: { output: { chunkFileNames: chunkName, experimentalMinChunkSize: 700 } }, // bytes; a smaller file costs more than it saves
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
    maxWorkers: '100%', // the tests often wait for timers, so no core is kept free
    testTimeout: 60_000,
  },
}));
