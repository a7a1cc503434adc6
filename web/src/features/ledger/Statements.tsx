// A seller's statements by month, for the seller and for the operator.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { CommandForm } from '@/components/CommandForm';
import { Section } from '@/components/Page';
import { Table } from '@/components/Table';
import { formatCount, money } from '@/lib/format';
import { idIn } from '@/lib/idIn';
import type { Statement, Statements } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import { usePolled } from './api';
import css from './ledger.module.css';
import { monthText } from './month';
import { Unavailable } from './Unavailable';

const columnNames = () => ({
  sales: t`Sales`,
  fees: t`Fees`,
  refunds: t`Refunds`,
  disputes: t`Chargebacks`,
  owed: t`Owed to buyers`,
  covered: t`Resale cover`,
  fromBoxOffice: t`Moved from the box office`,
  giftCards: t`Change in gift cards`,
  net: t`Net`,
  paid: t`Paid out`,
});

const closingNames = () => ({ held: t`Held at the end`, due: t`Due at the end`, debt: t`Debt at the end` });

const modeNames = () => ({ live: t`Real money`, test: t`Test money`, sandbox: t`Sandbox money` });

interface Column {
  name: string;
  of: (month: Statement) => number;
  isAlwaysShown?: boolean; // the others are left out if they are zero in every month
}

const always_shown = ['sales', 'fees', 'refunds', 'net'];
const columns = (): Column[] => [
  ...(['sales', 'fees', 'refunds', 'disputes', 'owed', 'covered', 'fromBoxOffice', 'giftCards', 'net', 'paid'] as const).map(
    (field): Column => ({ name: columnNames()[field], of: (month) => month[field] ?? 0, isAlwaysShown: always_shown.includes(field) }),
  ),
  ...(['held', 'due', 'debt'] as const).map((field): Column => ({ name: closingNames()[field], of: ({ closing }) => closing[field] })),
  { name: t`Taken at the box office`, of: ({ boxOffice = 0 }) => boxOffice },
];

// More amounts than these do not fit across the page.
const amounts_per_table_max = 8;

export function OwnStatements(): ReactNode {
  return (
    <Section title={t`Statements`}>
      <Tables path="/api/seller/statements" />
    </Section>
  );
}

export function SellerStatements({ token }: { token: string }): ReactNode {
  const [sellerId, setSellerId] = useState<string>();
  return (
    <Section title={t`A seller’s statements`}>
      <div className={css.narrow}>
        <CommandForm label={t`Show statements`} look="plain" fields={[{ name: 'seller', label: t`Seller’s user ID`, autoComplete: 'off' }]} run={({ seller = '' }) => Promise.resolve(setSellerId(idIn(seller)))} />
      </div>
      {sellerId && <p>{t`Payee\u00a0${{ id: sellerId }}`}</p>}
      {sellerId && <StatementsOf sellerId={sellerId} token={token} />}
    </Section>
  );
}

export function StatementsOf({ sellerId, token }: { sellerId: string; token: string }): ReactNode {
  return <Tables path={`/api/admin/accounts/${sellerId}/statements`} bearer={token} />;
}

function Tables({ path, bearer }: { path: string; bearer?: string }): ReactNode {
  const { data, failureReason } = usePolled<Statements>(path, bearer);
  if (!data) return <Unavailable error={failureReason} />;
  const zone = data.timeZone ?? 'UTC';
  const modes = (['live', 'test'] as const).filter((mode) => data[mode].length > 0);
  return (
    <>
      <p className={css.small}>{modes.length > 0 ? t`An amount counts in the month (${zone}) in which it was posted, so a later refund does not change an earlier statement.` : t`There are no statements yet.`}</p>
      {modes.some((mode) => data[mode].some(({ boxOffice }) => boxOffice)) && <p className={css.small}>{t`The box office’s money went to the seller directly, so it is not part of the net amount.`}</p>}
      {modes.some((mode) => data[mode].some(({ giftCards, fromBoxOffice }) => giftCards || fromBoxOffice)) && <p className={css.small}>{t`The net amount adds what moved from the box office to gift cards or online sales, and deducts the change in unspent gift cards.`}</p>}
      {modes.map((mode) => (
        <div key={mode} className={css.stack}>
          {modes.includes('test') && <h3>{modeNames()[mode]}</h3>}
          <Months mode={modeNames()[mode]} months={data[mode]} />
        </div>
      ))}
    </>
  );
}

/** If there are too many columns, those after the net amount get a table of their own. */
function Months({ mode, months }: { mode: string; months: Statement[] }): ReactNode {
  const currency = useCurrency();
  const shown = columns().filter(({ of, isAlwaysShown }) => isAlwaysShown || months.some((month) => of(month) !== 0));
  const end = shown.length > amounts_per_table_max ? shown.findIndex(({ name }) => name === columnNames().net) + 1 : shown.length;
  const [first, rest] = [shown.slice(0, end), shown.slice(end)];
  const newestFirst = [...months].reverse();
  const amountsOf = (month: Statement, some: Column[]): string[] => some.map(({ of }) => money(of(month), currency));
  return (
    <>
      <Table label={t`${mode}: statements`} head={[t`Month`, t`Orders`, ...first.map(({ name }) => name)]} rows={newestFirst.map((month) => [monthText(month.month), formatCount(month.count), ...amountsOf(month, first)])} />
      {rest.length > 0 && <Table label={t`${mode}: statements, continued`} head={[t`Month`, ...rest.map(({ name }) => name)]} rows={newestFirst.map((month) => [monthText(month.month), ...amountsOf(month, rest)])} />}
    </>
  );
}
