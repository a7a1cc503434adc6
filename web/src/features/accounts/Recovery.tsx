// Resetting a password and confirming an address by a mailed link.
import { useQuery, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { type CommandField, CommandForm } from '@/components/CommandForm';
import { ErrorNotice, Notice } from '@/components/Notice';
import { Page, PageHead, Panel } from '@/components/Page';
import { accountTexts } from '@/lib/accountTexts';
import { announce } from '@/lib/announce';
import { send } from '@/lib/api';
import { Link, navigate } from '@/lib/router';
import type { User } from '@/lib/schema';
import { becomes, useConfig } from '@/lib/session';
import { words } from './settingsTexts';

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
  const hint = accountTexts.account.passwordHint(passwordLengthMin, passwordLengthMax);
  return { name: 'password', label: words.newPassword, hint, type: 'password', autoComplete: 'new-password' };
}

export function ForgotLink(): ReactNode {
  return useSendsMail() && <p><Link to="/auth/forgot">{words.forgot.title}</Link></p>;
}

export function ForgotPage(): ReactNode {
  const sendsMail = useSendsMail();
  return (
    <Page title={words.forgot.title} narrow>
      <PageHead title={words.forgot.title} />
      {sendsMail === false ? (
        <Notice>{words.forgot.unavailable}</Notice>
      ) : (
        <Panel>
          <CommandForm
            label={words.forgot.action}
            fields={[{ name: 'email', label: accountTexts.account.email, type: 'email', autoComplete: 'username' }]}
            run={(body) => send('POST', reset_path, { body, actsFor: null })}
            done={words.forgot.done}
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
    announce(words.change.done);
  };
  return (
    <Page title={words.reset.title} narrow>
      <PageHead title={words.reset.title} />
      <Panel>
        <CommandForm label={words.reset.action} fields={[field]} run={reset} />
      </Panel>
      <p><Link to="/auth/forgot">{words.reset.again}</Link></p>
    </Page>
  );
}

export function ConfirmPage(): ReactNode {
  const token = linkToken();
  const { isSuccess, failureReason } = useQuery({
    queryKey: ['confirmation', token],
    queryFn: () => send('POST', '/api/users/confirmation/complete', { body: { token }, actsFor: null }),
    staleTime: Infinity,
  });
  return (
    <Page title={words.confirm.title} narrow>
      <PageHead title={words.confirm.title} />
      {isSuccess ? <Notice tone="good">{words.confirm.done}</Notice> : <ErrorNotice error={failureReason} />}
      <p><Link to="/account">{words.title}</Link></p>
    </Page>
  );
}
