// What a paid basket cost, how it was paid, and the PDF of its tickets.
import { t } from '@lingui/core/macro';
import { useQueries } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { OwnFile } from '@/components/OwnFile';
import { guestToken } from '@/lib/guest';
import { occasionText } from '@/lib/occasion';
import type { Order, Sale, Schemas } from '@/lib/schema';
import { hasNoTicketLeft } from '../summary';
import { useRelatedOrders } from '../useRelated';
import { saleQuery } from '../useSale';
import { type Line, MoneyLines } from './QuoteLines';

type Part = Schemas['BasketPart'];

export const partsOfKind = ({ basket }: Sale, wanted: Part['kind']): Part[] =>
  basket?.parts.filter(({ kind }) => kind === wanted) ?? [];

const idsOf = (parts: Part[]): string[] => parts.map(({ orderId }) => orderId);

/** Only the old orders know the fee. If one cannot be read, its tickets count after the fee. */
function useFee(basket: Sale): number {
  const old = useRelatedOrders(idsOf(partsOfKind(basket, 'tickets')));
  return useQueries({ queries: old.map(saleQuery) })
    .flatMap(({ data }) => data?.contributions ?? [])
    .filter(({ basketId }) => basketId === basket.orderId)
    .reduce((sum, { fee }) => sum + fee, 0);
}

export function PaidLines({ basket }: { basket: Sale }): ReactNode {
  const fee = useFee(basket);
  const sumOf = (kind: Part['kind']): number =>
    partsOfKind(basket, kind).reduce((sum, { amount }) => sum + amount, 0);
  const excess = basket.basket?.excess ?? 0;
  const old = sumOf('tickets') + fee;
  const lines: Line[] =
    partsOfKind(basket, 'order').length === 0
      ? [
          [t`Returned tickets`, old],
          [t`Return fee`, -fee],
        ]
      : [
          [t`Total`, sumOf('order')],
          [t`Your old tickets`, -old],
          [t`Kept as a fee`, fee],
          [t`From gift cards`, -sumOf('gift_card')],
        ];
  const paid = basket.boxOffice ? t`Paid at the box office` : t`Paid online`;
  return (
    <MoneyLines
      lines={lines.filter(([, amount]) => amount !== 0)}
      sum={excess > 0 ? [t`Goes back to you`, excess] : [paid, basket.total]}
    />
  );
}

const hasCodes = (order: Order): boolean => order.showId !== undefined && !hasNoTicketLeft(order);

/** A guest's token opens one order, so a guest gets a file for each. */
export function BasketFiles({ basket }: { basket: Sale }): ReactNode {
  const orders = useRelatedOrders(idsOf(partsOfKind(basket, 'order'))).filter(hasCodes);
  if (orders.length === 0) return null;
  if (!orders.some(({ id }) => guestToken(id)))
    return (
      <OwnFile href={`/api/orders/${basket.orderId}/tickets.pdf`}>{t`Download all as PDF`}</OwnFile>
    );
  return orders.map(({ id, ticket, show }) => (
    <OwnFile key={id} orderId={id} href={`/api/orders/${id}/tickets.pdf`}>
      {t`Download PDF`}: <bdi>{ticket.title}</bdi> · {occasionText(show)}
    </OwnFile>
  ));
}
