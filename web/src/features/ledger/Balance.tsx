// What the signed-in payee has been paid, and what is still to come. A shop without payouts shows nothing.
import { useMutation } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Button } from '@/components/Button';
import { Figures } from '@/components/Figures';
import { ErrorNotice, Notice } from '@/components/Notice';
import { Section } from '@/components/Page';
import { durationText, formatDateTime, money } from '@/lib/format';
import type { SellerBalance } from '@/lib/schema';
import { useConfig, useCurrency } from '@/lib/session';
import { dashboardAddress, usePolled } from './api';
import css from './ledger.module.css';
import { Table } from './Table';
import { words as all } from './texts';
import { Unavailable } from './Unavailable';

const words = all.balance;
const when = (at: string): string => formatDateTime(new Date(at));

export function Balance(): ReactNode {
  return useConfig().connect && <OwnBalance />;
}

function OwnBalance(): ReactNode {
  const { data: balance, failureReason } = usePolled<SellerBalance>('/api/seller/balance');
  if (!balance) return <Unavailable error={failureReason} />;
  const { payouts, payoutDelayMs = 0, refusal, transfers } = balance;
  const modes = (['live', 'test'] as const).filter((mode) => Object.values(balance[mode]).some(Boolean));
  const [first = 'live', second] = modes;
  return (
    <>
      <Section title={words.titles[first]}>
        <Amounts amounts={balance[first]} />
        {payouts !== 'off' && <p className={css.small}>{payouts === 'held' ? words.held(durationText(payoutDelayMs)) : words.direct}</p>}
        {refusal && (
          <Notice tone="wait" title={words.refused}>
            <p>{words.refusal(when(refusal.at), refusal.reason)}</p>
            <p>{words.refusedBody}</p>
          </Notice>
        )}
        {transfers.length > 0 && <Transfers transfers={transfers} />}
      </Section>
      {second && (
        <Section title={words.titles[second]}>
          <Amounts amounts={balance[second]} />
        </Section>
      )}
    </>
  );
}

function Amounts({ amounts }: { amounts: SellerBalance['live'] }): ReactNode {
  const currency = useCurrency();
  const names = (['held', 'due', 'paid', 'debt'] as const).filter((name) => name !== 'debt' || amounts.debt > 0);
  return (
    <>
      <Figures large figures={names.map((name) => [words.names[name], amounts[name]])} />
      {amounts.debt > 0 && (
        <Notice tone="wait" title={words.debt(money(amounts.debt, currency))}>
          {words.debtBody}
        </Notice>
      )}
    </>
  );
}

function Transfers({ transfers }: Pick<SellerBalance, 'transfers'>): ReactNode {
  const currency = useCurrency();
  const rows = transfers.map(({ id, amount, reversed, createdAt, test }) => [test ? words.test(when(createdAt)) : when(createdAt), money(amount, currency), money(reversed, currency), id]);
  return (
    <div className={css.stack}>
      <h3>{words.transfers}</h3>
      <Table label={words.transfers} head={words.transferColumns} rows={rows} />
    </div>
  );
}

/** The link works once, so it is fetched on demand. */
export function DashboardLink(): ReactNode {
  const link = useMutation({ mutationFn: dashboardAddress });
  return (
    <>
      <Button busy={link.isPending} onClick={() => link.mutate(undefined, { onSuccess: (url) => window.location.assign(url) })}>
        {words.dashboard}
      </Button>
      <ErrorNotice error={link.error} />
    </>
  );
}
