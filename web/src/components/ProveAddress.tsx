// Mails the link that proves an address, and offers that when a shared limit has refused somebody.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { mailLink, useAccount } from '@/lib/account';
import { hasCode } from '@/lib/api';
import { useCurrentUser } from '@/lib/session';
import { useShop } from '@/lib/shop';
import { CommandForm } from './CommandForm';

interface Props {
  email?: string; // a guest's; without it and without a user, the form asks
  label?: string;
  onSent?: () => void;
}

export function ProveAddress({ email, label, onSent }: Props): ReactNode {
  const user = useCurrentUser();
  const address = email ?? user?.email;
  const run = async (values: Record<string, string>): Promise<void> => {
    await mailLink(
      address ?? values.email ?? '',
      window.location.pathname + window.location.search,
    );
    onSent?.();
  };
  return (
    <CommandForm
      label={label ?? t`Confirm my e-mail address`}
      look="plain"
      fields={
        address ? [] : [{ name: 'email', label: t`E-mail`, type: 'email', autoComplete: 'email' }]
      }
      run={run}
      done={
        address
          ? t`We have mailed a link to ${address}. Open it on this device.`
          : t`We have mailed you a link. Open it on this device.`
      }
    />
  );
}

const shared_limits = [
  'too_many_unpaid_places',
  'too_many_holds',
  'too_many_declines',
  'account_required',
  'buyer_limit',
];

/** It shows nothing unless a proved address could help with this error. */
export function ProofOffer({ error, ...props }: Props & { error: unknown }): ReactNode {
  if (!useShop().sendsMail) return null;
  if (hasCode(error, 'address_unconfirmed')) return <ProveAddress {...props} />;
  return hasCode(error, ...shared_limits) && <UnlessConfirmed {...props} />;
}

export function UnlessConfirmed(props: Props): ReactNode {
  const user = useCurrentUser();
  const account = useAccount();
  return (user === null || account?.confirmed === false) && <ProveAddress {...props} />;
}
