// Vite plugin: names each language's messages, and the pages at which buyers arrive, in index.html.
// The node keeps the lines that a visitor needs (http/page/page_parts.hpp). Those scripts run before
// the first paint, so the first view waits for no second round of requests.
import type { Plugin, Rolldown } from 'vite';

const pages = { '/': 'ListPage', '/shows': 'ListPage', '/shows/:id': 'ShowPage', '/productions/:id': 'ProductionPage' };

type Chunk = Rolldown.OutputChunk;

function withImports(chunk: Chunk, chunks: Chunk[]): Chunk[] {
  const found = new Set([chunk]);
  for (const each of found) for (const other of chunks) if (!other.isEntry && each.imports.includes(other.fileName)) found.add(other);
  return [...found];
}

const scriptOf = ({ fileName }: Chunk): string => `<script type="module" blocking="render" crossorigin src="/${fileName}"></script>`;

const linkOf = ({ fileName }: Chunk): string => `<link rel="modulepreload" crossorigin href="/${fileName}">`;

export function earlyScripts(): Plugin {
  return {
    name: 'early-scripts',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      handler(html, { bundle = {} }) {
        const chunks = Object.values(bundle).filter((each) => each.type === 'chunk');
        // The main script is the largest, so it is requested first.
        let scripts = `${chunks.filter(({ isEntry }) => isEntry).map(linkOf).join('')}\n`;
        for (const chunk of chunks) {
          const language = /([\w-]+)\.po\?buyer$/.exec(chunk.facadeModuleId ?? '')?.[1];
          if (language) scripts += `<!--for ${language}-->${scriptOf(chunk)}\n`;
        }
        for (const [pattern, page] of Object.entries(pages)) {
          const chunk = chunks.find(({ moduleIds }) => moduleIds.some((id) => id.endsWith(`/pages/${page}.tsx`)));
          if (!chunk) throw new Error(`${page} is in no script`);
          scripts += `<!--for ${pattern}-->${scriptOf(chunk)}${withImports(chunk, chunks).slice(1).map(linkOf).join('')}\n`;
        }
        // `blocking="render"`: nothing is painted before the scripts have run, so the page never flashes.
        return html.replace('<script type="module"', `${scripts}$& blocking="render"`);
      },
    },
  };
}
