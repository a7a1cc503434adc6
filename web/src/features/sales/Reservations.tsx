// The orders that wait for their payment, with the earliest deadline first.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { BuyerName } from '@/components/BuyerName';
import { DataTable } from '@/components/DataTable';
import { Loading, NextPage } from '@/components/Loading';
import { Section } from '@/components/Page';
import { formatCount, formatDateTime, money } from '@/lib/format';
import { keys } from '@/lib/keys';
import { rowsIn, useOwnPages } from '@/lib/office';
import { Link } from '@/lib/router';
import type { Sale } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import { whatAndWhen } from './names';

const poll_ms = 15_000;
const rows_per_page = 20;

export function Reservations(): ReactNode {
  const currency = useCurrency();
  const list = useOwnPages<Sale>(
    keys.orders,
    `/api/box-office/reservations?limit=${rows_per_page}`,
    poll_ms,
  );
  const sales = rowsIn(list);
  return (
    <Section title={t`Reservations`}>
      {!list.data && <Loading query={list} />}
      {list.data && sales.length === 0 && (
        <p className="soft">{t`No reservation waits for its payment.`}</p>
      )}
      {sales.length > 0 && (
        <>
          <p className="soft">{t`Open an order to record its payment. The search also finds it by its name or payment reference.`}</p>
          <DataTable
            label={t`Reservations`}
            rows={sales}
            idOf={({ orderId }) => orderId}
            columns={[
              {
                header: t`Order`,
                cell: ({ orderId, orderNumber }) => (
                  <Link to={`/office/orders/${orderId}`}>{orderNumber}</Link>
                ),
              },
              {
                header: t`Name`,
                cell: ({ orderId, contact }) => (
                  <BuyerName orderId={orderId} known={contact?.name} />
                ),
              },
              {
                header: t`Show`,
                cell: (sale) => {
                  const [what, when] = whatAndWhen(sale);
                  return (
                    <>
                      <bdi>{what}</bdi>
                      <small>{when}</small>
                    </>
                  );
                },
              },
              { header: t`Pay by`, cell: ({ holdUntil }) => formatDateTime(new Date(holdUntil)) },
              {
                header: t`Tickets`,
                cell: ({ items }) => formatCount(items.length),
                isNumber: true,
              },
              {
                header: t`Still due`,
                cell: ({ total, payLater, season }) =>
                  money(season?.total ?? payLater?.due ?? total, currency),
                isNumber: true,
              },
            ]}
          />
        </>
      )}
      <NextPage list={list} />
    </Section>
  );
}
