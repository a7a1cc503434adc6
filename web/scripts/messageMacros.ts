// Vite plugin: expands Lingui's macros.
import { transform } from '@lingui/native-tools';
import type { Plugin } from 'vite';

/** Outside development, a message's text is left to the catalogues. */
export function messageMacros(mode: string): Plugin {
  const descriptorFields = mode === 'development' ? 'all' : 'id-only';
  return {
    name: 'message-macros',
    enforce: 'pre',
    transform: {
      filter: { id: /\/src\/.*\.tsx?$/, code: /from '@lingui\/\w+\/macro'/ },
      handler: (code, id) => transform(code, id, { macro: { descriptorFields } }),
    },
  };
}
