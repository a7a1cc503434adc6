// What the signed-in payee has been paid, and what is still to come. A shop without payouts shows it only if something is left from before.
import { t } from '@lingui/core/macro';
import { useMutation } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Button } from '@/components/Button';
import { Figures } from '@/components/Figures';
import { ErrorNotice, Notice } from '@/components/Notice';
import { Section } from '@/components/Page';
import { Table } from '@/components/Table';
import { durationText, formatDateTime, money } from '@/lib/format';
import type { SellerBalance } from '@/lib/schema';
import { useSeller } from '@/lib/seller';
import { useConfig, useCurrency } from '@/lib/session';
import { dashboardAddress, usePolled } from './api';
import css from './ledger.module.css';
import { Unavailable } from './Unavailable';

const balanceTitles = () => ({ live: t`Your balance`, test: t`Test balance (no real money)` });

const amountNames = () => ({ held: t({ message: 'Held', context: 'money' }), due: t`Due`, paid: t`Paid out`, debt: t`Debt` });

const when = (at: string): string => formatDateTime(new Date(at));

export function Balance(): ReactNode {
  const { connect } = useConfig();
  const { data: balance, failureReason } = usePolled<SellerBalance>('/api/seller/balance');
  if (!balance) return connect && <Unavailable error={failureReason} />;
  if (!connect && ![balance.live, balance.test].some(({ held, due, debt }) => held + due + debt > 0)) return null;
  const { payouts, payoutDelayMs = 0, refusal, transfers } = balance;
  const modes = (['live', 'test'] as const).filter((mode) => Object.values(balance[mode]).some(Boolean));
  const [first = 'live', second] = modes;
  return (
    <>
      <Section title={balanceTitles()[first]}>
        <Amounts amounts={balance[first]} />
        {payouts !== 'off' && (
          <p className={css.small}>
            {t`Proceeds are held until ${{ delay: durationText(payoutDelayMs) }} after the show ends, or after the sale of a ticket without a show. They are then due, and go out with the next payout.`}
          </p>
        )}
        {refusal && (
          <Notice tone="wait" title={t`Stripe refused the last payout or reversal`}>
            <p>{`${when(refusal.at)}: ${refusal.reason}`}</p>
            <p>{t`Whatever is still due or owed is tried again. Check in your Stripe dashboard whether your account needs attention.`}</p>
          </Notice>
        )}
        {transfers.length > 0 && <Transfers transfers={transfers} />}
      </Section>
      {second && (
        <Section title={balanceTitles()[second]}>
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
      <Figures large figures={names.map((name) => [amountNames()[name], amounts[name]])} />
      {amounts.debt > 0 && (
        <Notice tone="wait" title={t`You owe the shop ${{ amount: money(amounts.debt, currency) }}`}>
          {t`A sale was refunded or charged back after it had been paid out, or a technical fault has undone a sale or a payout. The debt is taken from your Stripe balance or from your next proceeds.`}
        </Notice>
      )}
    </>
  );
}

function Transfers({ transfers }: Pick<SellerBalance, 'transfers'>): ReactNode {
  const currency = useCurrency();
  const rows = transfers.map(({ id, amount, reversed, createdAt, test }) => [test ? t`${{ text: when(createdAt) }} (test)` : when(createdAt), money(amount, currency), money(reversed, currency), id]);
  return (
    <div className={css.stack}>
      <h3>{t`Latest payouts`}</h3>
      <Table label={t`Latest payouts`} head={[t`Date`, t`Amount`, t`Taken back`, t`Stripe ID`]} rows={rows} />
    </div>
  );
}

/** The link works once, so it is fetched on demand. */
export function DashboardLink(): ReactNode {
  const { organisation } = useSeller();
  const link = useMutation({ mutationFn: () => dashboardAddress(organisation) });
  return (
    <>
      <Button busy={link.isPending} onClick={() => link.mutate(undefined, { onSuccess: (url) => window.location.assign(url) })}>
        {t`Open your Stripe dashboard`}
      </Button>
      <ErrorNotice error={link.error} />
    </>
  );
}
