// The other sales that a sale belongs with: its basket, its season, its exchanges and gift cards.
import { plural, t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { DataTable } from '@/components/DataTable';
import { Section } from '@/components/Page';
import { useStaffSale } from '@/features/sales/api';
import { nameOf } from '@/features/sales/names';
import { formatDateTime, isolated, money } from '@/lib/format';
import { occasionText } from '@/lib/occasion';
import { Link } from '@/lib/router';
import type { Sale, Schemas } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import type { Desk } from './desk';
import css from './orders.module.css';

// A basket can have 30 parts, and a card 200 uses. A command on the page reads them again anyway.
const poll_ms = 120_000;

interface Row {
  orderId: string;
  role: string;
  amount?: number;
  returned?: number;
}

function SaleLink({ desk, orderId }: { desk: Desk; orderId: string }): ReactNode {
  const { data: sale } = useStaffSale(orderId, desk.operator?.token, undefined, poll_ms);
  const about = sale?.show
    ? `${isolated(sale.show.title)} · ${occasionText(sale.show) ?? ''}`
    : sale && formatDateTime(new Date(sale.createdAt));
  return (
    <>
      <Link className={css.unbroken} to={desk.page(orderId)}>
        {sale ? nameOf(sale) : t`Order`}
      </Link>
      <small>{about}</small>
    </>
  );
}

function Rows({ desk, label, rows }: { desk: Desk; label: string; rows: Row[] }): ReactNode {
  const currency = useCurrency();
  const text = (amount: number | undefined): string =>
    amount === undefined ? '' : money(amount, currency);
  return (
    <DataTable
      label={label}
      rows={rows}
      idOf={({ orderId }) => orderId}
      columns={[
        { header: t`Order`, cell: ({ orderId }) => <SaleLink desk={desk} orderId={orderId} /> },
        { header: t`Connection`, cell: ({ role }) => role, isUnlabelled: true },
        rows.some(({ amount }) => amount !== undefined) && {
          header: t`Amount`,
          cell: ({ amount }) => text(amount),
          isNumber: true,
        },
        rows.some(({ returned }) => returned) && {
          header: t`Gone back`,
          cell: ({ returned }) => text(returned),
          isNumber: true,
        },
      ]}
    />
  );
}

export function BasketParts({ desk, basket }: { desk: Desk; basket: Sale }): ReactNode {
  const roles = {
    order: t`Bought`,
    tickets: t`Given in exchange`,
    gift_card: t`Paid with this card`,
  };
  const rows = basket.basket?.parts.map(({ kind, ...part }) => ({ ...part, role: roles[kind] }));
  return <Rows desk={desk} label={t`Contents of the basket`} rows={rows ?? []} />;
}

function roleOf(
  { ticketIds, fee, pending }: Schemas['Contribution'],
  amountText: (amount: number) => string,
): string {
  if (pending) return t`Being paid`;
  if (ticketIds.length === 0) return t`Paid with this card`;
  const given = plural(
    { count: ticketIds.length },
    { one: '# ticket was exchanged or returned.', other: '# tickets were exchanged or returned.' },
  );
  return fee > 0 ? `${given} ${t`A fee of ${{ fee: amountText(fee) }} was kept.`}` : given;
}

export function Related({ desk, sale }: { desk: Desk; sale: Sale }): ReactNode {
  const currency = useCurrency();
  const { basketId, exchange, season, contributions = [] } = sale;
  const rows: Row[] = [
    ...(basketId ? [{ orderId: basketId, role: t`Has the payment` }] : []),
    ...(exchange
      ? [
          {
            orderId: exchange.orderId,
            role: plural(
              { count: exchange.ticketIds.length },
              { one: 'Has the old ticket', other: 'Has the # old tickets' },
            ),
          },
        ]
      : []),
    ...contributions.map((each) => ({
      ...each,
      orderId: each.basketId,
      role: roleOf(each, (amount) => money(amount, currency)),
    })),
    ...(season?.orderIds ?? [])
      .filter((id) => id !== sale.orderId)
      .map((orderId) => ({ orderId, role: t`Same season` })),
  ];
  if (rows.length === 0) return null;
  return (
    <Section title={t`Related orders`}>
      <Rows desk={desk} label={t`Related orders`} rows={rows} />
    </Section>
  );
}
