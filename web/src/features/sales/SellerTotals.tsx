// The signed-in seller's totals. Test payments have totals of their own.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Loading } from '@/components/Loading';
import { Section } from '@/components/Page';
import type { SellerTotals as Totals } from '@/lib/schema';
import { useConfig, useCurrency } from '@/lib/session';
import { Amounts } from './Amounts';
import { useTotals } from './api';

/**
 * The part of the net amount that has no total of its own. With payouts, it is what resales have covered of
 * chargebacks. Without them, it is the value that gift cards and exchanges have moved.
 */
function restIn({ sales, fees, refunds, disputes, owed, net }: Totals['live'], decimals: number): number {
  return Number((net + fees + refunds + disputes + owed - sales).toFixed(decimals));
}

export function SellerTotals(): ReactNode {
  const { decimals } = useCurrency();
  const { connect } = useConfig();
  const query = useTotals();
  const totals = query.data;
  if (!totals) return <Loading query={query} />;
  const modes = (['live', 'test'] as const).filter((mode) => totals[mode].count > 0);
  return modes.map((mode) => (
    <Section key={mode} title={mode === 'live' ? t`Totals` : t`Test totals (no real money)`}>
      <Amounts large amounts={{ ...totals[mode], covered: 0, [connect ? 'covered' : 'moved']: restIn(totals[mode], decimals) }} />
      <p className="soft">{t`These totals leave out the box office. Its money is in the statements and the cash report.`}</p>
    </Section>
  ));
}
