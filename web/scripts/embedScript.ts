// Vite plugin: emits /embed.js, whose address must stay the same in every build.
import type { Plugin } from 'vite';
import { classicScript } from './classicScript.ts';

const source = 'src/lib/embedScript.ts';

export function embedScript(): Plugin {
  return {
    name: 'embed-script',
    apply: 'build',
    async generateBundle() {
      this.emitFile({ type: 'asset', fileName: 'embed.js', source: await classicScript(source) });
    },
  };
}
