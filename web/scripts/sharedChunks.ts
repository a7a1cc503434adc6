// A browser fetches six files at once over HTTP/1.1. Rolldown would give each set of pages a small file
// of its own, so the modules that the pages of shows share are joined here.
import type { Rolldown } from 'vite';

/** Each group names its modules by their paths in `src` or `node_modules`, without `.ts`, `.tsx` or `.js`. A group imports only from those above it. */
const groups: Record<string, RegExp[]> = {
  forms: [
    /^components\/(CopyField|Field|OwnFile|Select)$/,
    /^features\/tickets\/ShowDate$/,
    /^lib\/(categories|exchange|intent|linkToken|occasion|returnQuote|seat|sellerOffers|venueTime|zones)$/,
  ],
  showFacts: [
    /^@tanstack\/.*\/(infiniteQueryOptions|queriesObserver|queryOptions|useQueries)$/,
    /^components\/useMore$/,
    /^features\/shows\/(api|cards|prices|states)$/,
  ],
  showPage: [/^features\/shows\/(Presentation|ShowFrame|Stepper|code\/link|seasons\/MoreOffers|shows\.module\.css)$/],
  ticketPaper: [
    /^components\/(Artwork|seed|(Badge|TicketPaper)(\.module\.css)?)$/,
    /^features\/tickets\/(occasionOf|oneTicket|useTicketState)$/,
  ],
  ordering: [
    /^@tanstack\/.*\/useMutationState$/,
    /^components\/(CommandForm|Form|ProveAddress|TermsNote|useCodeField)$/,
    /^features\/orders\/(api|ExchangeNotice|summary)$/,
    /^lib\/(answers|price|visitor)$/,
  ],
  seatMap: [/^features\/shows\/(availability|bestAvailable|extras|useRequestedSeats|map\/(areas|draw|hall|kinds|SeatList|SeatMap|useView))$/],
};

const pathOf = (id: string): string => /\/web\/(?:src|node_modules)\/(.+?)(?:\.tsx?|\.js)?$/.exec(id)?.[1] ?? '';

export const sharedChunks: Rolldown.CodeSplittingOptions = {
  includeDependenciesRecursively: false,
  groups: [
    // The main script is named too, or Rolldown would split off whatever a group imports from it.
    { name: 'index', tags: ['$initial'] },
    ...Object.entries(groups).map(([name, patterns]) => ({ name, test: (id: string) => patterns.some((pattern) => pattern.test(pathOf(id))) })),
  ],
};
