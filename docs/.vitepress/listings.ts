// Gives settings files and other short text files a page, because a browser would download them.
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';
import type { MarkdownEnv, MarkdownRenderer } from 'vitepress';

const listing_bytes_max = 100_000;
const languages: Partial<Record<string, string>> = {
  '': 'text',
  '.conf': 'nginx',
  '.toml': 'toml',
  '.yaml': 'yaml',
  '.yml': 'yaml',
};

/** Writes FILE.md beside each such FILE below the folder. */
export function writeListings(folder: string): void {
  for (const path of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    const file = join(folder, path);
    const language = languages[extname(file)];
    const status = statSync(file);
    if (!language || !status.isFile() || status.size > listing_bytes_max) continue;
    const download = `<a href="${basename(file)}" download>Download this file</a>`;
    const listing = `~~~${language}\n${readFileSync(file, 'utf8').trimEnd()}\n~~~`;
    writeFileSync(`${file}.md`, `---\naside: false\n---\n# ${path}\n\n${download}\n\n${listing}\n`);
  }
}

export function linkToListings(markdown: MarkdownRenderer): void {
  markdown.core.ruler.push('listings', (state) => {
    const page = state.env as MarkdownEnv;
    for (const token of state.tokens.flatMap((block) => block.children ?? [])) {
      const href = token.attrGet('href');
      if (href && existsSync(join(dirname(page.path), `${href}.md`))) token.attrSet('href', `${href}.md`);
    }
  });
}
