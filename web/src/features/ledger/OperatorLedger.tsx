// The operator's view of the ledger: what needs attention, the shop's books, and its payments.
import { useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { CommandForm } from '@/components/CommandForm';
import { Figures } from '@/components/Figures';
import { Notice } from '@/components/Notice';
import { Section } from '@/components/Page';
import { formatCount, formatDateTime, money } from '@/lib/format';
import { keys } from '@/lib/keys';
import type { HeldProceeds, Ledger } from '@/lib/schema';
import { useConfig, useCurrency } from '@/lib/session';
import { rowsOf, runPayouts, usePayments, usePolled } from './api';
import css from './ledger.module.css';
import { Debts, Disputes, HeldMoney } from './PaymentLists';
import { SellerStatements } from './Statements';
import { monthText, Table } from './Table';
import { words } from './texts';
import { Unavailable } from './Unavailable';

const ledger_path = '/api/admin/ledger';
const balances = ['gateway', 'held', 'due', 'owed', 'debts', 'advanced', 'disputed'] as const;
const results = ['commission', 'gatewayCosts', 'result'] as const;

/** For the top of the control room. */
export function LedgerNotices({ token }: { token: string }): ReactNode {
  const restoredAt = usePolled<Ledger>(ledger_path, token).data?.restoredAt;
  const held = rowsOf(usePayments<HeldProceeds>('held', token));
  return (
    <>
      {restoredAt && (
        <Notice tone="bad" title={words.restore.title}>
          {words.restore.body(formatDateTime(new Date(restoredAt)))}
        </Notice>
      )}
      {held.some(({ nearsLimit }) => nearsLimit) && (
        <Notice tone="wait" title={words.held.nearsLimit}>
          {words.held.nearsLimitBody}
        </Notice>
      )}
    </>
  );
}

export function OperatorLedger({ token }: { token: string }): ReactNode {
  const { connect } = useConfig();
  const currency = useCurrency();
  const { data: ledger, failureReason } = usePolled<Ledger>(ledger_path, token);
  return (
    <>
      <Section title={words.books.title}>
        <Unavailable error={failureReason} />
        {ledger?.hasUnopenedBooks && <Notice tone="wait">{words.books.unopened}</Notice>}
        {ledger?.truncated && <Notice>{words.books.truncated}</Notice>}
        {ledger?.overpaid?.map(({ payeeId, amount }) => (
          <Notice key={payeeId} tone="wait" title={words.payee(payeeId)}>
            {words.books.overpaid(money(amount, currency))}
          </Notice>
        ))}
        {ledger?.books.map((books) => <Books key={books.mode} books={books} />)}
        {ledger && <p className={css.small}>{words.books.about}</p>}
      </Section>
      {ledger && (
        <div className={css.tools}>
          <Debts token={token} />
          <Disputes token={token} />
          {(connect || ledger.books.some(({ held }) => held !== 0)) && <HeldMoney token={token} />}
          {connect && <PayoutRun token={token} />}
          <div className={css.wide}>
            <SellerStatements token={token} />
          </div>
        </div>
      )}
    </>
  );
}

function Books({ books }: { books: Ledger['books'][number] }): ReactNode {
  const currency = useCurrency();
  const mode = words.modes[books.mode];
  const head = [words.statements.month, words.statements.count, words.statements.columns.sales, ...results.map((name) => words.books.result[name])];
  const rows = books.months.map((month) => [monthText(month.month), formatCount(month.count), ...(['sales', ...results] as const).map((name) => money(month[name], currency))]);
  return (
    <div className={css.stack} role="group" aria-label={mode}>
      <h3>{mode}</h3>
      <Figures large endsInSum figures={results.map((name) => [words.books.result[name], books[name]])} />
      <Figures figures={balances.map((name) => [words.books.balances[name], books[name]])} />
      {rows.length > 0 && <Table label={words.books.byMonth(mode)} head={head} rows={rows.reverse()} />}
    </div>
  );
}

function PayoutRun({ token }: { token: string }): ReactNode {
  const client = useQueryClient();
  const { title, about, action, confirm, done } = words.payouts;
  const run = (): Promise<void> => runPayouts(token).finally(() => client.invalidateQueries({ queryKey: keys.orders }));
  return (
    <Section title={title}>
      <p className="soft">{about}</p>
      <CommandForm label={action} look="plain" fields={[]} confirm={confirm} done={done} run={run} />
    </Section>
  );
}
