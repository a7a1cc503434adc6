// Vite plugin: bundles React's production files as ES modules. React ships as CommonJS, from which
// Rollup cannot remove unused exports, so every page would load all of them.
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type { Plugin } from 'vite';

const prefix = '\0react-module:';
const files: Record<string, string> = {
  react: 'react',
  'react/jsx-runtime': 'react-jsx-runtime',
  'react-dom': 'react-dom',
  'react-dom/client': 'react-dom-client',
  scheduler: 'scheduler',
};
// React DOM looks for these, and only the scheduler's test build has them.
const absent: Record<string, string[]> = { scheduler: ['log', 'unstable_setDisableYieldValue'] };

/** Throws if the source uses more of CommonJS than `require("name")` and `exports.name`. */
function asModule(source: string, absentNames: string[] = []): string {
  const imports: string[] = [];
  const names = new Set(absentNames);
  const body = source
    .replace(/(\w+) = require\(("[\w-]+")\)/g, (_, local: string, from: string) => {
      imports.push(`import * as ${local} from ${from};`);
      return `unused_${local}`;
    })
    .replace(/\bexports\.(\w+)/g, (_, name: string) => {
      names.add(name);
      return `exported_${name}`;
    });
  if (/\brequire\(|\bexports\b/.test(body)) throw new Error('This version of React cannot be converted to an ES module.');
  const exports = [...names].map((name) => `var exported_${name}; export { exported_${name} as ${name} };`);
  return [...imports, ...exports, body].join('\n');
}

export function reactModules(): Plugin {
  return {
    name: 'react-modules',
    apply: 'build',
    enforce: 'pre',
    resolveId: (name) => (Object.hasOwn(files, name) ? prefix + name : null),
    async load(id) {
      if (!id.startsWith(prefix)) return null;
      const name = id.slice(prefix.length);
      const folder = dirname(createRequire(import.meta.url).resolve(name));
      return asModule(await readFile(join(folder, 'cjs', `${files[name]}.production.js`), 'utf8'), absent[name]);
    },
  };
}
