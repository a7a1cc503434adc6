import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { useConfig } from '@/lib/session';

/** Says on every page of a shop that takes no real money that it does not. */
export function TestMoneyNote(): ReactNode {
  const { gateway, stripePublishableKey } = useConfig();
  if (gateway === 'sandbox') return <p>{t`Sandbox: pretend cards, no real money.`}</p>;
  // A live shop always has a live publishable key.
  return (
    !stripePublishableKey?.startsWith('pk_live_') && (
      <p>{t`Test mode: test cards, no real money.`}</p>
    )
  );
}
