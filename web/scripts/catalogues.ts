// Vite plugin: compiles src/locales/LANGUAGE.po in two parts. `?buyer` has the messages that a buyer's
// page can show, and `?organiser` has the rest.
import { existsSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { formatter } from '@lingui/format-po';
import { compileMessageOrThrow } from '@lingui/message-utils/compileMessage';
import type { Plugin } from 'vite';

const other_areas = /^src\/app\/pages\/(organiser|operator)\//;

/** The files that the page imports without passing through a page of another area. */
function buyersSources(): Set<string> {
  const found = new Set(['src/main.tsx']);
  for (const file of found) {
    for (const [, target = ''] of readFileSync(file, 'utf8').matchAll(/(?:from|import)\s*\(?\s*'((?:@\/|\.)[^']+)'/g)) {
      const stem = target.startsWith('@/') ? `src/${target.slice(2)}` : posix.join(posix.dirname(file), target);
      const source = [`${stem}.ts`, `${stem}.tsx`].find((path) => existsSync(path));
      if (source && !other_areas.test(source)) found.add(source);
    }
  }
  return found;
}

export async function readCatalogue(filename: string) {
  return formatter().parse(readFileSync(filename, 'utf8'), { locale: posix.basename(filename, '.po'), sourceLocale: 'en', filename });
}

export function catalogues(): Plugin {
  return {
    name: 'catalogues',
    async load(id) {
      const [, file, part] = /^(.*\.po)\?(buyer|organiser)$/.exec(id) ?? [];
      if (!file) return null;
      this.addWatchFile(file);
      const buyers = buyersSources();
      const messages = Object.entries(await readCatalogue(file))
        .filter(([, { origin = [] }]) => origin.some(([source]) => buyers.has(source)) === (part === 'buyer'))
        .map(([hash, { translation, message = hash }]) => [hash, compileMessageOrThrow(translation || message)] as const);
      // The global is for a catalogue that runs before the main script (earlyScripts.ts).
      const name = `${posix.basename(file, '.po')}.${part}`;
      return `export default (globalThis.usherMessages ??= {})['${name}'] = ${JSON.stringify(Object.fromEntries(messages))};`;
    },
  };
}

/** A catalogue's file is named after its language, which the service worker relies on. */
export function chunkName({ facadeModuleId }: { facadeModuleId: string | null }): string {
  const [, language, part] = /([\w-]+)\.po\?(\w+)$/.exec(facadeModuleId ?? '') ?? [];
  return language ? `assets/messages.${language}.${part}-[hash].js` : 'assets/[name]-[hash].js';
}
