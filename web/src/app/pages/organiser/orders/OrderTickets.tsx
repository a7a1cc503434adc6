// An order's tickets and extras, with their holders and a refund for each.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Button } from '@/components/Button';
import { DataTable } from '@/components/DataTable';
import { extrasOf, isValid, type Item } from '@/features/sales/refundable';
import { formatDateTime, isolated, money, ticketNumber } from '@/lib/format';
import type { Sale, Schemas } from '@/lib/schema';
import { seatText } from '@/lib/seat';
import { useCurrency } from '@/lib/session';

interface Props {
  sale: Sale;
  people: Schemas['OrderPeople'];
  /** The tickets that the user can refund now. */
  refundable: Item[];
  onRefund: (ticket: Item) => void;
}

export function OrderTickets({
  sale,
  people: { order, holders },
  refundable,
  onRefund,
}: Props): ReactNode {
  const currency = useCurrency();
  const placeOf = ({ ticketId }: Item) => order.tickets?.find(({ id }) => id === ticketId);
  const isTicket = (item: Item): boolean => sale.items.includes(item);
  const refundLabel = (item: Item): string =>
    isTicket(item) ? t`Refund this ticket…` : t`Refund this extra…`;
  const nameOf = (item: Item): string =>
    sale.showId && isTicket(item)
      ? seatText(placeOf(item) ?? {}) || t`General admission`
      : item.title;
  const numberOf = ({ ticketId }: Item): string => ticketNumber(ticketId);
  const state = (item: Item): ReactNode => {
    const holder = holders.find(({ ticketId }) => ticketId === item.ticketId);
    const names = {
      unpaid: t`Not paid`,
      valid: holder?.admittedAt ? t`Checked in` : t`Valid`,
      void: t`Ticket voided`,
      relisted: isTicket(item) ? t`Ticket returned` : t`Returned`,
      resold: t`Ticket resold`,
    };
    const notes = [
      holder?.admittedAt && formatDateTime(new Date(holder.admittedAt)),
      holder?.transferred &&
        (holder.email ? t`Given to ${{ email: isolated(holder.email) }}` : t`Given away`),
      item.voidReason,
    ];
    return (
      <>
        {item.exchanged
          ? t`Exchanged or returned`
          : names[item.toReseller && !isValid(item) ? 'relisted' : item.status]}
        <small>
          <bdi>{notes.filter(Boolean).join(' · ')}</bdi>
        </small>
      </>
    );
  };
  return (
    <DataTable
      label={t`Tickets`}
      rows={[...sale.items, ...extrasOf(sale)]}
      idOf={({ ticketId }) => ticketId}
      columns={[
        {
          header: t`Ticket`,
          cell: (item) => (
            <>
              <bdi>{nameOf(item)}</bdi>
              <small>
                <bdi>{[placeOf(item)?.category, numberOf(item)].filter(Boolean).join(' · ')}</bdi>
              </small>
            </>
          ),
        },
        { header: t`Status`, cell: state },
        { header: t`Price`, cell: ({ price }) => money(price, currency), isNumber: true },
        refundable.length > 0 && {
          header: t`Action`,
          isNumber: true,
          isUnlabelled: true,
          cell: (item) =>
            refundable.some(({ ticketId }) => ticketId === item.ticketId) && (
              <Button
                aria-label={`${refundLabel(item)} ${nameOf(item)}, ${numberOf(item)}`}
                onClick={() => onRefund(item)}
              >
                {refundLabel(item)}
              </Button>
            ),
        },
      ]}
    />
  );
}
