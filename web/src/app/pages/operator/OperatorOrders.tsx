// Every seller's orders, in the table and on the page that sellers use.
import { type ReactNode, useState } from 'react';
import { NextPage } from '@/components/Loading';
import css from '@/components/office.module.css';
import { Select } from '@/components/Select';
import { useAdminList } from '@/features/moderation/useAdmin';
import { rowsIn, type Schemas } from '@/lib/office';
import { operatorsOrderPage, useLocation } from '@/lib/router';
import { useConfig } from '@/lib/session';
import type { Desk } from '../organiser/orders/desk';
import { OrderDetails } from '../organiser/orders/OrderDetails';
import { OrderTable, ReasonField } from '../organiser/orders/OrderTable';

const organisations_per_page = 100;

export function OperatorOrders({ token }: { token: string }): ReactNode {
  const orderId = useLocation().search.get('order');
  const [reason, setReason] = useState('');
  const desk: Desk = {
    api: '/api/admin/orders',
    options: { bearer: token, actsFor: null, fresh: true },
    table: (filter) => `/operator?${new URLSearchParams({ tab: 'orders', ...filter })}`,
    page: operatorsOrderPage,
    operator: { token, reason, setReason },
  };
  if (orderId) return <OneOrder key={orderId} desk={desk} id={encodeURIComponent(orderId)} />;
  return (
    <OrderTable
      desk={desk}
      firstFilter={({ seller = '' }, onChange) => (
        <SellerChoice token={token} value={seller} onChange={(id) => onChange({ seller: id })} />
      )}
    />
  );
}

function OneOrder({ desk, id }: { desk: Desk; id: string }): ReactNode {
  return (
    <OrderDetails desk={desk} orderId={id}>
      {(details, { name }) => (
        <>
          <h2>{name}</h2>
          {details}
          <div className={css.narrow}>
            <ReasonField desk={desk} />
          </div>
        </>
      )}
    </OrderDetails>
  );
}

function SellerChoice({
  token,
  value,
  onChange,
}: {
  token: string;
  value: string;
  onChange: (id: string) => void;
}): ReactNode {
  const list = useAdminList<Schemas['OperatorOrganisation']>(
    'organisations',
    token,
    Math.min(organisations_per_page, useConfig().pageLimitMax),
  );
  const named = rowsIn(list).map(({ id, name }): [string, string] => [id, name]);
  const unnamed: [string, string][] =
    value && !named.some(([id]) => id === value) ? [[value, value]] : [];
  return (
    <div>
      <Select
        label="Seller"
        value={value}
        options={[['', 'All sellers'], ...named, ...unnamed]}
        onChange={onChange}
      />
      <NextPage list={list} label="List more sellers" />
    </div>
  );
}
