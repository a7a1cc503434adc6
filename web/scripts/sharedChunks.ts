// A browser fetches six files at once over HTTP/1.1. Rollup would give each set of pages a small file
// of its own, so the modules that the pages of shows share are joined here.
import type { Rollup } from 'vite';

const groups = {
  showFacts: /\/src\/(features\/shows\/(api|prices|states)\.ts|components\/useMore\.tsx)$/,
  showPage: /\/src\/features\/shows\/(Presentation\.tsx|ShowFrame\.tsx|Stepper\.tsx|code\/link\.ts|shows\.module\.css)$/,
  ticketPaper: /\/src\/components\/(Artwork\.tsx|seed\.ts|TicketPaper\.(tsx|module\.css))$/,
  forms: /\/src\/(components\/(Field|Select)\.tsx|lib\/(intent|seat|venueTime|categories)\.ts)$/,
};

function isInMainScript(id: string, meta: Rollup.ManualChunkMeta): boolean {
  const importers = new Set([id]);
  for (const each of importers) for (const next of meta.getModuleInfo(each)?.importers ?? []) importers.add(next);
  return [...importers].some((each) => meta.getModuleInfo(each)?.isEntry);
}

/** The main script is named too, or Rollup would split off whatever a group imports from it. */
export function sharedChunkOf(id: string, meta: Rollup.ManualChunkMeta): string | undefined {
  return isInMainScript(id, meta) ? 'index' : Object.entries(groups).find(([, pattern]) => pattern.test(id))?.[0];
}
