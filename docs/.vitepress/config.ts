// The manual as a website. scripts/docs.sh lays out the pages before VitePress reads this file.
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type DefaultTheme, defineConfig, type MarkdownRenderer } from 'vitepress';
import { linkToListings, writeListings } from './listings.js';
import { searchOptions } from './search.js';

const build = fileURLToPath(new URL('../../build/docs', import.meta.url));
const pages = join(build, 'pages');

/** Each section of the index is a group, and each row of its table is an entry. */
function sidebar(): DefaultTheme.SidebarItem[] {
  const sections = readFileSync(join(pages, 'index.md'), 'utf8').split('\n## ').slice(1);
  return sections.map((section, position) => ({
    text: section.split('\n')[0],
    collapsed: position > 0,
    items: [...section.matchAll(/^\| \[(.+?)\]\((.+?)(?:\.md)?\)/gm)].map(([, text, path]) => ({
      text,
      link: `/${path}.html`,
    })),
  }));
}

/** GitHub's rule for anchors, so that one link works in the repository and on the site. */
function slugify(heading: string): string {
  return heading.toLowerCase().replace(/[^\p{L}\p{N}_ -]/gu, '').replaceAll(' ', '-');
}

/** Lets a long setting or metric wrap, so that it does not push a table's last column out of sight. */
function wrapLongNames({ renderer: { rules } }: MarkdownRenderer): void {
  const render = rules.code_inline;
  if (render) rules.code_inline = (...token) => render(...token).replace(/(?<=\w[._/])(?=\w)/g, '<wbr>');
}

writeListings(pages);

export default defineConfig({
  title: 'Usher',
  description: 'The manual of Usher, a ticket marketplace',
  srcDir: pages,
  outDir: join(build, 'site'),
  cacheDir: join(build, 'cache'),
  markdown: {
    anchor: { slugify },
    attrs: { disable: true },
    config: (markdown) => void markdown.use(linkToListings).use(wrapLongNames),
  },
  // Pictures and downloads keep their paths instead of being bundled.
  vue: { template: { transformAssetUrls: false } },
  buildEnd: ({ outDir }) => cpSync(pages, outDir, { recursive: true }),
  vite: { build: { chunkSizeWarningLimit: 2000 } }, // the search index, which loads on demand
  themeConfig: {
    nav: [
      { text: 'Concepts', link: '/concepts' },
      { text: 'Runbook', link: '/operating/runbook' },
      { text: 'Recovery', link: '/operating/recovery' },
    ],
    sidebar: sidebar(),
    outline: [2, 3],
    search: {
      provider: 'local',
      options: { detailedView: true, miniSearch: { searchOptions } },
    },
  },
});
