// The operator's view of the ledger: what needs attention, the shop's books, and its payments.
import { useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { CommandForm } from '@/components/CommandForm';
import { Figures } from '@/components/Figures';
import { Notice } from '@/components/Notice';
import { Section } from '@/components/Page';
import { Table } from '@/components/Table';
import { formatCount, formatDateTime, money } from '@/lib/format';
import { keys } from '@/lib/keys';
import type { HeldProceeds, Ledger } from '@/lib/schema';
import { useConfig, useCurrency } from '@/lib/session';
import { rowsOf, runPayouts, usePayments, usePolled } from './api';
import css from './ledger.module.css';
import { Debts, Disputes, HeldMoney, StrandedTickets } from './PaymentLists';
import { SellerStatements } from './Statements';
import { monthText } from './month';
import { Unavailable } from './Unavailable';

const mode_names = { live: 'Real money', test: 'Test money', sandbox: 'Sandbox money' };

const result_names = { commission: 'Commission', gatewayCosts: 'Stripe’s fees', result: 'Result' };

const balance_names = {
  gateway: 'At Stripe',
  held: 'Held for payees',
  due: 'Due to payees',
  owed: 'Owed to buyers',
  debts: 'Owed by payees',
  advanced: 'Of that, advanced',
  disputed: 'In open disputes',
};

const ledger_path = '/api/admin/ledger';
const balances = ['gateway', 'held', 'due', 'owed', 'debts', 'advanced', 'disputed'] as const;
const other_names = { foreign: 'Other services’ money', unclassified: 'Other changes at Stripe' };
const results = ['commission', 'gatewayCosts', 'result'] as const;

/** For the top of the control room. */
export function LedgerNotices({ token }: { token: string }): ReactNode {
  const restoredAt = usePolled<Ledger>(ledger_path, token).data?.restoredAt;
  const held = rowsOf(usePayments<HeldProceeds>('held', token));
  return (
    <>
      {restoredAt && (
        <Notice tone="bad" title="Refunds and payouts wait until the shop is reconciled">
          {`A backup was restored on ${formatDateTime(new Date(restoredAt))}. Run “usher payments reconcile --original-stopped” to compare the shop with Stripe.`}
        </Notice>
      )}
      {held.some(({ nearsLimit }) => nearsLimit) && (
        <Notice tone="wait" title="Held proceeds near the holding limit">
          Stripe limits how long a shop may hold a payee’s money. Release it early, or refund it. See “Held proceeds” on the Money tab.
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
      <Section title="The shop’s books">
        <Unavailable error={failureReason} />
        {ledger?.hasUnopenedBooks && <Notice tone="wait">Payments from before the upgrade are still being entered. The balances include them, but the lists below do not yet.</Notice>}
        {ledger?.truncated && <Notice>There are so many debts that the advanced amount counts only the oldest.</Notice>}
        {ledger?.overpaid?.map(({ payeeId, accountId, amount }) => (
          <Notice key={payeeId} tone="wait" title={`Payee\u00a0${payeeId}`}>
            {`This payee owes ${money(amount, currency)} of a payout for sales or releases that the restored backup does not have. Payout runs collect it as far as their Stripe balance allows. If you released money early after the backup, repeat that first.`}
            {accountId && ` Stripe’s dashboard has their name and address under ${accountId}.`}
          </Notice>
        ))}
        {ledger?.books.map((books) => <Books key={books.mode} books={books} />)}
        {ledger && <p className={css.small}>Stripe’s fees are as of the last reconciliation. The amount at Stripe includes what Stripe has paid to the shop’s bank account. Months are in the time zone {ledger.timeZone ?? 'UTC'}.</p>}
      </Section>
      {ledger && (
        <div className={css.tools}>
          <Debts token={token} />
          <Disputes token={token} />
          <StrandedTickets token={token} />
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
  const mode = mode_names[books.mode];
  const others = (['foreign', 'unclassified'] as const).filter((name) => books.months.some((month) => month[name]));
  const head = ['Month', 'Orders', 'Sales', ...results.map((name) => result_names[name]), ...others.map((name) => other_names[name])];
  const rows = books.months.map((month) => [monthText(month.month), formatCount(month.count), ...(['sales', ...results, ...others] as const).map((name) => money(month[name] ?? 0, currency))]);
  return (
    <div className={css.stack} role="group" aria-label={mode}>
      <h3>{mode}</h3>
      <Figures large endsInSum figures={results.map((name) => [result_names[name], books[name]])} />
      <Figures figures={balances.map((name) => [balance_names[name], books[name]])} />
      {rows.length > 0 && <Table label={`${mode}: result by month`} head={head} rows={rows.reverse()} />}
    </div>
  );
}

function PayoutRun({ token }: { token: string }): ReactNode {
  const client = useQueryClient();
  const run = (): Promise<void> => runPayouts(token).finally(() => client.invalidateQueries({ queryKey: keys.orders }));
  return (
    <Section title="Payouts">
      <p className="soft">Payouts run at the interval payments.payout_every, unless that is 0s. A run collects the payees’ debts and pays out what is due. It releases no held proceeds.</p>
      <CommandForm
        label="Run payouts now"
        look="plain"
        fields={[]}
        confirm={{ question: 'Run payouts now?', consequence: 'Money is transferred to every payee who has a due balance.', yes: 'Yes, run them', no: 'Not now' }}
        done="The payout run has finished."
        run={run}
      />
    </Section>
  );
}
