// What happened to a ticket, by version. Also tells apart a ticket that is on hold and a sold one.
import { useInfiniteQuery } from '@tanstack/react-query';
import { Button } from '@/components/Button';
import { outcomeProps } from '@/components/Notice';
import { Receipt, type ReceiptLine } from '@/components/Receipt';
import { type Currency, money } from '@/lib/format';
import type { TicketHistoryEntry } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import { texts } from '@/lib/texts';
import { ticketTexts } from '@/lib/ticketTexts';
import { endsResale, historyQuery } from './oneTicket';

export function PaperTrail({ id }: { id: string }) {
  const currency = useCurrency();
  const history = useInfiniteQuery(historyQuery(id));
  const entries = history.data?.pages.flatMap((page) => page.rows) ?? [];
  const lines = entries.map((entry, i): ReceiptLine => ({ version: entry.version, event: entry.event, at: entry.at, text: described(entry, entries[i - 1], entries[i + 1], currency) }));
  return (
    <Receipt title={ticketTexts.ticketPage.trail} lead={ticketTexts.ticketPage.trailLead} lines={lines}>
      {history.hasNextPage ? (
        <Button look="quiet" busy={history.isFetchingNextPage} onClick={() => void history.fetchNextPage()}>
          {ticketTexts.ticketPage.trailMore}
        </Button>
      ) : (
        history.data && history.data.pages.length > 1 && <p {...outcomeProps}>{texts.list.end}</p>
      )}
    </Receipt>
  );
}

function described(entry: TicketHistoryEntry, before: TicketHistoryEntry | undefined, after: TicketHistoryEntry | undefined, currency: Currency): string {
  const words = ticketTexts.ticketPage.events;
  const price = (of: TicketHistoryEntry) => money(of.ticket.price, currency);
  if (entry.event === 'created') return words.created(price(entry));
  if (endsResale(entry, before)) return words.resaleEnded;
  if (entry.event === 'released' && (endsResale(after, entry) || after?.event === 'withdrawn')) return words.holdEnded;
  if (entry.event === 'void' && entry.ticket.price === 0) return words.returned;
  if (entry.event !== 'edited') return words[entry.event];
  const changes: string[] = [];
  if (before && before.ticket.price !== entry.ticket.price) changes.push(words.repriced(price(before), price(entry)));
  if (before && before.ticket.title !== entry.ticket.title) changes.push(words.retitled(before.ticket.title));
  return changes.join('. ') || words.edited;
}
