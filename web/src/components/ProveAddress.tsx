// Mails the link that proves an address, and offers that when a shared limit has refused somebody.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { mailLink, useAccount } from '@/lib/account';
import { hasCode } from '@/lib/api';
import { useCurrentUser } from '@/lib/session';
import { useShop } from '@/lib/shop';
import type { ButtonLook } from './Button';
import { CommandForm } from './CommandForm';

interface Props {
  email?: string; // a guest's; without it and without a user, the form asks
  label?: string;
  look?: ButtonLook;
  onSent?: () => void;
}

export function ProveAddress({ email, label, look = 'plain', onSent }: Props): ReactNode {
  const user = useCurrentUser();
  const address = email ?? user?.email;
  const run = async (values: Record<string, string>): Promise<void> => {
    // The fragment may hold the token of another mailed link, which the page still needs.
    const { pathname, search, hash } = window.location;
    await mailLink(address ?? values.email ?? '', pathname + search + hash);
    onSent?.();
  };
  return (
    <CommandForm
      label={label ?? t`Confirm my e-mail address`}
      look={look}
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

function useIsUnconfirmed(isNeeded = true): boolean {
  const user = useCurrentUser();
  const account = useAccount(isNeeded);
  return isNeeded && (user === null || account?.confirmed === false);
}

/** Whether a proved address could help with this error. The refused button then gives way to the offer. */
export function useProofHelps(error: unknown): boolean {
  const { sendsMail } = useShop();
  const isLimited = useIsUnconfirmed(sendsMail && hasCode(error, ...shared_limits));
  return isLimited || (sendsMail && hasCode(error, 'address_unconfirmed'));
}

export function ProofOffer({ error, ...props }: Props & { error: unknown }): ReactNode {
  return useProofHelps(error) && <ProveAddress look="primary" {...props} />;
}

export function UnlessConfirmed(props: Props): ReactNode {
  return useIsUnconfirmed() && <ProveAddress look="primary" {...props} />;
}
