// Resetting a password and confirming an address by a mailed link.
import { t } from '@lingui/core/macro';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { type CommandField, CommandForm } from '@/components/CommandForm';
import { Notice } from '@/components/Notice';
import { Page, PageHead, Panel, Section } from '@/components/Page';
import { ProveAddress } from '@/components/ProveAddress';
import { useAccount } from '@/lib/account';
import { announce } from '@/lib/announce';
import { command, send } from '@/lib/api';
import { Link, navigate, wayIn } from '@/lib/router';
import type { User } from '@/lib/schema';
import { becomes, useConfig, useCurrentUser } from '@/lib/session';

const reset_path = '/api/users/password-reset';

// In the fragment, which never reaches a server's log.
const linkToken = (): string => new URLSearchParams(window.location.hash.slice(1)).get('token') ?? '';

export function useSendsMail(): boolean | undefined {
  return useQuery({
    queryKey: ['sends mail'],
    queryFn: async () => (await send<{ available: boolean }>('GET', reset_path)).data.available,
    staleTime: Infinity,
  }).data;
}

export function useNewPasswordField(): CommandField {
  const { passwordLengthMin, passwordLengthMax } = useConfig();
  const hint = t`${{ min: passwordLengthMin }} to ${{ max: passwordLengthMax }} characters.`;
  return { name: 'password', label: t`New password`, hint, type: 'password', autoComplete: 'new-password' };
}

export function OtherWaysIn({ hasAccount }: { hasAccount: boolean }): ReactNode {
  if (!useSendsMail()) return null;
  return <p>{hasAccount ? <Link to="/auth/forgot">{t`Forgot your password?`}</Link> : <Link to={wayIn('link')}>{t`Bought as a guest, or have no password? Get a link by mail`}</Link>}</p>;
}

export function ForgotPage(): ReactNode {
  const sendsMail = useSendsMail();
  return (
    <Page title={t`Forgot your password?`} narrow>
      <PageHead title={t`Forgot your password?`} />
      {sendsMail === false ? (
        <Notice>{t`This shop sends no mail, so it cannot reset passwords.`}</Notice>
      ) : (
        <Panel>
          <CommandForm
            label={t`Send a reset link`}
            fields={[{ name: 'email', label: t`E-mail`, type: 'email', autoComplete: 'username' }]}
            run={(body) => send('POST', reset_path, { body, actsFor: null })}
            done={t`If this address has an account, we have mailed it a link. The link works for one hour.`}
          />
        </Panel>
      )}
    </Page>
  );
}

export function ResetPage(): ReactNode {
  const client = useQueryClient();
  const field = useNewPasswordField();
  const reset = async (values: Record<string, string>): Promise<void> => {
    const { data } = await send<User>('POST', `${reset_path}/complete`, { body: { ...values, token: linkToken() }, actsFor: null });
    becomes(client, data);
    navigate('/my-tickets', { replace: true });
    announce(t`Your password is changed, and other devices are signed out.`);
  };
  return (
    <Page title={t`Choose a new password`} narrow>
      <PageHead title={t`Choose a new password`} />
      <Panel>
        <CommandForm label={t`Set password`} fields={[field]} run={reset} />
      </Panel>
      <p><Link to="/auth/forgot">{t`Request a new link`}</Link></p>
    </Page>
  );
}

// Mail filters open links too, and the account may be a stranger's who has typed this address.
export function ConfirmPage(): ReactNode {
  const [isConfirmed, setConfirmed] = useState(false);
  const confirm = async (): Promise<void> => {
    await send('POST', '/api/users/confirmation/complete', { body: { token: linkToken() }, actsFor: null });
    setConfirmed(true);
  };
  return (
    <Page title={t`Confirm your address`} narrow>
      <PageHead title={t`Confirm your address`} />
      {isConfirmed ? (
        <Notice tone="good" outcome>{t`Your address is confirmed.`}</Notice>
      ) : (
        <Panel>
          <p>{t`Confirm only if you created this account yourself. It can then receive tickets that are sent to your address.`}</p>
          <CommandForm label={t`Confirm my address`} fields={[]} run={confirm} />
        </Panel>
      )}
      <p><Link to="/account">{t`Your account`}</Link></p>
    </Page>
  );
}

export function AddressPage(): ReactNode {
  const client = useQueryClient();
  const isSignedOut = useCurrentUser() === null;
  const hasPassword = !useAccount()?.passwordless;
  const change = async (values: Record<string, string>): Promise<void> => {
    becomes(client, await command<User>('POST', '/api/users/address/complete', { body: { ...values, token: linkToken() }, actsFor: null }));
    navigate('/account', { replace: true });
    announce(t`The address is changed.`);
  };
  return (
    <Page title={t`Confirm your address`} narrow>
      <PageHead title={t`Confirm your address`} lead={isSignedOut && t`Enter your password. If your account has none, first sign in with a link below.`} />
      <Panel>
        <CommandForm label={t`Change address`} fields={hasPassword ? [{ name: 'password', label: t`Your password`, type: 'password', autoComplete: 'current-password' }] : []} run={change} />
      </Panel>
      {isSignedOut && (
        <Section title={t`No password?`}>
          <p>{t`Enter your old address. We mail it a link that signs you in and brings you back to this page.`}</p>
          <ProveAddress label={t`Mail me a link`} />
        </Section>
      )}
    </Page>
  );
}
