// A browser fetches six files at once over HTTP/1.1. Rollup would give each set of pages a small file
// of its own, so the modules that the pages of shows share are joined here.
import type { Rollup } from 'vite';

/** Each group names its modules by their paths in `src`, without `.ts` or `.tsx`. A group imports only from those above it. */
const groups: Record<string, RegExp[]> = {
  forms: [
    /^components\/(CopyField|Field|OwnFile|Select)$/,
    /^features\/tickets\/ShowDate$/,
    /^lib\/(categories|exchange|intent|linkToken|occasion|returnQuote|seat|sellerOffers|venueTime|zones)$/,
  ],
  showFacts: [/^components\/useMore$/, /^features\/shows\/(api|cards|prices|states)$/],
  showPage: [/^features\/shows\/(Presentation|ShowFrame|Stepper|code\/link|seasons\/MoreOffers|shows\.module\.css)$/],
  ticketPaper: [
    /^components\/(Artwork|seed|(Badge|TicketPaper)(\.module\.css)?)$/,
    /^features\/tickets\/(occasionOf|oneTicket|useTicketState)$/,
  ],
  ordering: [
    /^components\/(CommandForm|Form|ProveAddress|TermsNote|useCodeField)$/,
    /^features\/orders\/(api|ExchangeNotice|summary)$/,
    /^lib\/(answers|price|visitor)$/,
  ],
  seatMap: [/^features\/shows\/(availability|bestAvailable|extras|useRequestedSeats|map\/(areas|draw|hall|kinds|SeatList|SeatMap|useView))$/],
};

function isInMainScript(id: string, meta: Rollup.ManualChunkMeta): boolean {
  const importers = new Set([id]);
  for (const each of importers) for (const next of meta.getModuleInfo(each)?.importers ?? []) importers.add(next);
  return [...importers].some((each) => meta.getModuleInfo(each)?.isEntry);
}

/** The main script is named too, or Rollup would split off whatever a group imports from it. */
export function sharedChunkOf(id: string, meta: Rollup.ManualChunkMeta): string | undefined {
  if (isInMainScript(id, meta)) return 'index';
  const path = /\/web\/src\/(.+?)(?:\.tsx?)?$/.exec(id)?.[1] ?? '';
  return Object.entries(groups).find(([, patterns]) => patterns.some((pattern) => pattern.test(path)))?.[0];
}
