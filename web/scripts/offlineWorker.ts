// Vite plugin: emits /sw.js from src/lib/serviceWorker.ts, with the names of this build's files.
import { createHash } from 'node:crypto';
import type { Plugin } from 'vite';
import { classicScript } from './classicScript.ts';

const source = 'src/lib/serviceWorker.ts';

export function offlineWorker(): Plugin {
  return {
    name: 'offline-worker',
    apply: 'build',
    enforce: 'post',
    async generateBundle(_options, bundle) {
      const files = JSON.stringify(Object.keys(bundle).filter((name) => name.startsWith('assets/')));
      const build = JSON.stringify(createHash('sha256').update(files).digest('hex').slice(0, 12));
      const define = { BUILD_FILES: files, BUILD_ID: build };
      this.emitFile({ type: 'asset', fileName: 'sw.js', source: await classicScript(source, define) });
    },
  };
}
