// @vitest-environment node
// The repository's own rules for this folder.
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { getCatalogs } from '@lingui/cli/api';
import { makeConfig } from '@lingui/conf';
import { compileMessageOrThrow } from '@lingui/message-utils/compileMessage';
import { beforeAll, describe, expect, test } from 'vitest';
import lingui from '../../lingui.config';
import { cached } from '../../scripts/cached';
import { readCatalogue } from '../../scripts/catalogues';

type Catalogue = Awaited<ReturnType<typeof readCatalogue>>;

const src = resolve('src');
const files = readdirSync(src, { recursive: true, encoding: 'utf8' }).filter((file) => /\.tsx?$/.test(file));

function layerOf(file: string): string {
  const [first = '', second = ''] = file.split('/');
  return first === 'features' ? `features/${second}` : first;
}

const mayImport: Record<string, (layer: string) => boolean> = {
  lib: (layer) => layer === 'lib',
  components: (layer) => layer === 'components' || layer === 'lib',
  features: (layer) => layer === 'components' || layer === 'lib',
  app: (layer) => layer !== 'testing',
};

test('imports go one way: app -> features -> components and lib', () => {
  const wrong: string[] = [];
  for (const file of files.filter((name) => !/\.test\.|^testing|\/tests\/|^main/.test(name))) {
    const own = layerOf(file);
    const allowed = mayImport[own.split('/')[0] ?? ''];
    const source = readFileSync(join(src, file), 'utf8');
    for (const [, target = ''] of source.matchAll(/(?:from|import)\s*\(?\s*'([^']+)'/g)) {
      if (!/^(@\/|\.)/.test(target)) continue;
      const path = target.startsWith('@/') ? target.slice(2) : relative(src, resolve(src, dirname(file), target));
      const layer = layerOf(path);
      if (layer !== own && !allowed?.(layer)) wrong.push(`${file} imports ${target}`);
    }
  }
  expect(wrong).toEqual([]);
});

test('api-types.ts is what docs/openapi.yaml says (npm run types)', async () => {
  const description = readFileSync('../docs/openapi.yaml', 'utf8');
  const made = await cached(['types', description], async () => {
    const { default: openapiTS, astToString } = await import('openapi-typescript');
    return astToString(await openapiTS(description));
  });
  const kept = readFileSync(join(src, 'lib/api-types.ts'), 'utf8');
  expect(kept.replace(/^\/\*\*[\s\S]*?\*\/\s*/, '').trim()).toBe(made.trim());
});

test('the node knows every address of the page', () => {
  const page = readFileSync(join(src, 'app/App.tsx'), 'utf8');
  const routes = [...page.matchAll(/^ {2}\['(\/[^']*)', /gm)].map(([, pattern]) => pattern);
  const node = readFileSync(resolve('../http/page/page.cpp'), 'utf8');
  expect(routes.length).toBeGreaterThan(5);
  expect(routes.filter((pattern) => !node.includes(`"${pattern}"`))).toEqual([]);
});

test('words for people are messages, except in the operator’s area', () => {
  const operators = /operator|moderation|ledger\/(Decisions|PaymentLists|StrandedActions)/i;
  const bare_text = /(?:[^=]>\s*|\b(?:label|title|hint|lead|placeholder|done)=")([A-Z][a-z]+(?: [a-z’]+)*[^<>{}"(),;]*)[<"]/g;
  const wrong: string[] = [];
  for (const file of files.filter((name) => name.endsWith('.tsx') && !/\.test\.|^testing/.test(name) && !operators.test(name))) {
    const source = readFileSync(join(src, file), 'utf8').replace(/\/\*[\s\S]*?\*\/|\/\/.*$|<Trans>[\s\S]*?<\/Trans>/gm, '');
    for (const [, text = ''] of source.matchAll(bare_text)) if (text.trim() !== 'Usher') wrong.push(`${file}: ${text}`);
  }
  expect(wrong).toEqual([]);
});

describe('the catalogues', async () => {
  const catalogues = await Promise.all(readdirSync('src/locales').map(async (name) => [name, await readCatalogue(`src/locales/${name}`)] as const));
  // The sources of a message decide which part of the catalogue has it.
  const uses = (catalogue: Catalogue) => Object.values(catalogue).flatMap(({ message, context, origin = [] }) => origin.map(([file]) => `${file}: ${message} ${context ?? ''}`));
  const without = (some: string[], others: string[]) => some.filter((each) => !others.includes(each));

  const extracted: string[] = [];
  beforeAll(async () => {
    const [catalogue] = await getCatalogs(makeConfig(lingui));
    const settings = readFileSync('lingui.config.ts', 'utf8');
    for (const file of files.map((name) => `src/${name}`)) {
      const source = readFileSync(file, 'utf8');
      if (!/@lingui\/\w+\/macro'/.test(source)) continue;
      extracted.push(...uses(await cached(['messages', settings, file, source], async () => (await catalogue?.collect({ files: [file] })) as Catalogue)));
    }
  }, 300_000);

  /** The names of a message's values, and its tags. */
  function placeholders(message: string): string[] {
    const namesIn = (part: unknown): string[] =>
      (part as (string | [string, string?, unknown?])[]).flatMap((token) => {
        if (typeof token === 'string') return token.match(/<\/?\d+\/?>/g) ?? [];
        const [name, kind = '', choices] = token;
        return [`${name} ${kind}`, ...Object.values(choices ?? {}).filter(Array.isArray).flatMap(namesIn)];
      });
    return [...new Set(namesIn(compileMessageOrThrow(message)))].sort();
  }

  test.each(catalogues)('%s has the messages of the sources, and no others (npm run messages)', (_name, catalogue) => {
    expect({ missing: without(extracted, uses(catalogue)), unused: without(uses(catalogue), extracted) }).toEqual({ missing: [], unused: [] });
  });

  test.each(catalogues)('%s translates every message, with the same placeholders', (_name, catalogue) => {
    const wrong = Object.values(catalogue).filter(({ message = '', translation }) => !translation || placeholders(translation).join() !== placeholders(message).join());
    expect(wrong.map(({ message, translation }) => [message, translation])).toEqual([]);
  });
});
