// Vite plugin: emits /embed.js, whose address must stay the same in every build.
import { readFile } from 'node:fs/promises';
import { type Plugin, transformWithEsbuild } from 'vite';

const source = 'src/lib/embedScript.ts';

export function embedScript(): Plugin {
  return {
    name: 'embed-script',
    apply: 'build',
    async generateBundle() {
      const text = await readFile(source, 'utf8');
      const { code } = await transformWithEsbuild(text, source, { format: 'iife', minify: true });
      this.emitFile({ type: 'asset', fileName: 'embed.js', source: code });
    },
  };
}
