// A seller's statements by month, for the seller and for the operator.
import { type ReactNode, useState } from 'react';
import { CommandForm } from '@/components/CommandForm';
import { Section } from '@/components/Page';
import { formatCount, money } from '@/lib/format';
import { idIn } from '@/lib/idIn';
import type { Statement, Statements } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import { usePolled } from './api';
import css from './ledger.module.css';
import { monthText, Table } from './Table';
import { words as all } from './texts';
import { Unavailable } from './Unavailable';

const words = all.statements;

interface Column {
  name: string;
  of: (month: Statement) => number;
  isAlwaysShown?: boolean; // the others are left out if they are zero in every month
}

const always_shown = ['sales', 'fees', 'refunds', 'net'];
const columns: Column[] = [
  ...(['sales', 'fees', 'refunds', 'disputes', 'owed', 'covered', 'net', 'paid'] as const).map(
    (field): Column => ({ name: words.columns[field], of: (month) => month[field], isAlwaysShown: always_shown.includes(field) }),
  ),
  ...(['held', 'due', 'debt'] as const).map((field): Column => ({ name: words.closing[field], of: ({ closing }) => closing[field] })),
];

export function OwnStatements(): ReactNode {
  return (
    <Section title={words.title}>
      <Tables path="/api/seller/statements" />
    </Section>
  );
}

export function SellerStatements({ token }: { token: string }): ReactNode {
  const [sellerId, setSellerId] = useState<string>();
  return (
    <Section title={words.ofSeller}>
      <div className={css.narrow}>
        <CommandForm label={words.show} look="plain" fields={[{ name: 'seller', label: words.seller, autoComplete: 'off' }]} run={({ seller = '' }) => Promise.resolve(setSellerId(idIn(seller)))} />
      </div>
      {sellerId && <p>{all.payee(sellerId)}</p>}
      {sellerId && <Tables path={`/api/admin/accounts/${sellerId}/statements`} bearer={token} />}
    </Section>
  );
}

function Tables({ path, bearer }: { path: string; bearer?: string }): ReactNode {
  const { data, failureReason } = usePolled<Statements>(path, bearer);
  if (!data) return <Unavailable error={failureReason} />;
  const modes = (['live', 'test'] as const).filter((mode) => data[mode].length > 0);
  return (
    <>
      <p className={css.small}>{modes.length > 0 ? words.lead : words.none}</p>
      {modes.map((mode) => (
        <div key={mode} className={css.stack}>
          {modes.includes('test') && <h3>{all.modes[mode]}</h3>}
          <Months label={words.of(all.modes[mode])} months={data[mode]} />
        </div>
      ))}
    </>
  );
}

function Months({ label, months }: { label: string; months: Statement[] }): ReactNode {
  const currency = useCurrency();
  const shown = columns.filter(({ of, isAlwaysShown }) => isAlwaysShown || months.some((month) => of(month) !== 0));
  const rows = months.map((month) => [monthText(month.month), formatCount(month.count), ...shown.map(({ of }) => money(of(month), currency))]);
  return <Table label={label} head={[words.month, words.count, ...shown.map(({ name }) => name)]} rows={rows.reverse()} />;
}
