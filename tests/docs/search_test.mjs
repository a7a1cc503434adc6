// Asks the website in build/docs/site everyday questions. ./dev docs runs this after its build.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { URL } from 'node:url';

const root = new URL('../../', import.meta.url);
const require = createRequire(new URL('docs/.vitepress/', root));
const MiniSearch = require('minisearch');
const { transformSync } = require('esbuild');

const source = readFileSync(new URL('docs/.vitepress/search.ts', root), 'utf8');
const { code } = transformSync(source, { loader: 'ts' });
const load = (text) => import(`data:text/javascript,${encodeURIComponent(text)}`);
const { searchOptions } = await load(code);

const chunks = new URL('build/docs/site/assets/chunks/', root);
const file = readdirSync(chunks).find((name) => name.startsWith('@localSearchIndex'));
const stored = await load(readFileSync(new URL(file, chunks), 'utf8'));
const index = MiniSearch.loadJSON(stored.default, {
  fields: ['title', 'titles', 'text'],
  // The search box of VitePress starts from these options.
  searchOptions: { fuzzy: 0.2, prefix: true, boost: { title: 4, text: 2, titles: 1 }, ...searchOptions },
});

const answers = {
  'what is a house seat': '/concepts.html#shows',
  'how do I refund a buyer': '/guides/support.html',
  refund: '/guides/support.html',
  'what do I do when an alert fires': '/operating/runbook.html#runbook',
  alert: '/operating/runbook.html',
  'how do I upgrade': '/operating/upgrading.html#upgrading',
  'restore after losing the disk': '/operating/recovery.html',
  'lost disk': '/operating/recovery.html',
  'server.trusted_proxies': '/operating/',
};
for (const [question, page] of Object.entries(answers)) {
  const first = index.search(question).slice(0, 5).map(({ id }) => id);
  assert(first.some((url) => url.startsWith(page)), `"${question}" finds ${first.join(', ')} instead of ${page}`);
}
