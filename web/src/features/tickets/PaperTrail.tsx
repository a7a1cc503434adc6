// What happened to a ticket, by version. Also tells apart a ticket that is on hold and a sold one.
import { t } from '@lingui/core/macro';
import { useInfiniteQuery } from '@tanstack/react-query';
import { Button } from '@/components/Button';
import { outcomeProps } from '@/components/Notice';
import { Receipt, type ReceiptLine } from '@/components/Receipt';
import { type Currency, isolated, money } from '@/lib/format';
import type { TicketHistoryEntry } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import { endsResale, historyQuery } from './oneTicket';

const eventNames = () => ({
  reserved: t`Reserved for a buyer`,
  released: t`Back for sale`,
  sold: t`Sold`,
  on_resale: t`Offered for resale`,
  void: t`Refunded or voided`,
  withdrawn: t`Withdrawn`,
  suspended: t`Sale suspended`,
  taken_down: t`Taken down`,
  resale_undone: t`Resale undone: back with the reseller`,
  reinstated: t`Valid again: the chargeback was reversed`,
  updated: t`Updated`,
});

export function PaperTrail({ id }: { id: string }) {
  const currency = useCurrency();
  const history = useInfiniteQuery(historyQuery(id));
  const entries = history.data?.pages.flatMap((page) => page.rows) ?? [];
  const lines = entries.map((entry, i): ReceiptLine => ({ version: entry.version, event: entry.event, at: entry.at, text: described(entry, entries[i - 1], entries[i + 1], currency) }));
  return (
    <Receipt title={t`Paper trail`} lead={t`Everything that has happened to this ticket, in order.`} lines={lines}>
      {history.hasNextPage ? (
        <Button look="quiet" busy={history.isFetchingNextPage} onClick={() => void history.fetchNextPage()}>
          {t`Show later entries`}
        </Button>
      ) : (
        history.data && history.data.pages.length > 1 && <p {...outcomeProps}>{t`That is all there is.`}</p>
      )}
    </Receipt>
  );
}

function described(entry: TicketHistoryEntry, before: TicketHistoryEntry | undefined, after: TicketHistoryEntry | undefined, currency: Currency): string {
  const price = (of: TicketHistoryEntry) => money(of.ticket.price, currency);
  if (entry.event === 'created') return t`Listed for ${{ price: price(entry) }}`;
  if (endsResale(entry, before)) return t`Resale ended without a sale`;
  if (entry.event === 'released' && (endsResale(after, entry) || after?.event === 'withdrawn')) return t`The reservation ended`;
  if (entry.event === 'void' && entry.ticket.price === 0) return t`Returned`;
  if (entry.event !== 'edited') return eventNames()[entry.event];
  const changes: string[] = [];
  if (before && before.ticket.price !== entry.ticket.price) changes.push(t`Price ${{ from: price(before) }} → ${{ to: price(entry) }}`);
  if (before && before.ticket.title !== entry.ticket.title) changes.push(t`Was called “${{ title: isolated(before.ticket.title) }}”`);
  return changes.join('. ') || t`Saved without changes`;
}
