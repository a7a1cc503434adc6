// The signed-in user's account: address, password, data and closing.
import { t } from '@lingui/core/macro';
import { useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { type CommandField, CommandForm } from '@/components/CommandForm';
import { Page, PageHead, Section } from '@/components/Page';
import { account_key, useAccount } from '@/lib/account';
import { announce } from '@/lib/announce';
import { send } from '@/lib/api';
import { navigate } from '@/lib/router';
import { becomes, useCurrentUser } from '@/lib/session';
import { exportAccount } from './exportAccount';
import { useNewPasswordField, useSendsMail } from './Recovery';
import { SecondFactor } from './SecondFactor';

export function Settings(): ReactNode {
  const client = useQueryClient();
  const user = useCurrentUser();
  const sendsMail = useSendsMail();
  const newPassword = useNewPasswordField();
  const account = useAccount();
  const password = (label: string, name = 'password'): CommandField[] => (account?.passwordless ? [] : [{ name, label, type: 'password', autoComplete: 'current-password' }]);
  const close = async (body: Record<string, string>): Promise<void> => {
    await send('DELETE', '/api/users/me', { body });
    navigate('/auth/signup?closed');
    becomes(client, null);
    announce(t`Your account is closed.`);
  };
  const closing = {
    question: t`Close your account?`,
    consequence: t`You can then no longer open your tickets here. This cannot be undone.`,
    yes: t`Yes, close it`,
    no: t`Keep my account`,
  };
  return (
    <Page title={t`Your account`} narrow>
      <PageHead title={t`Your account`} lead={<bdi>{user?.email}</bdi>} />
      {sendsMail && account?.confirmed === false && (
        <Section title={t`Confirm your address`}>
          <p>{t`Until you open the link that we mailed you, we send only a few mails a day, and tickets that are given to you may have no code.`}</p>
          <CommandForm label={t`Send the link again`} look="plain" fields={[]} run={() => send('POST', '/api/users/confirmation')} done={t`Check your inbox. We send at most three links an hour.`} />
        </Section>
      )}
      <Section title={t`Password`}>
        {account?.passwordless && <p>{t`You sign in with a mailed link. A password is optional.`}</p>}
        <CommandForm
          label={account?.passwordless ? t`Set password` : t`Change password`}
          fields={[...password(t`Current password`, 'currentPassword'), newPassword]}
          run={(body) => send('POST', '/api/users/password', { body }).then(() => client.invalidateQueries({ queryKey: account_key }))}
          done={t`Your password is changed, and other devices are signed out.`}
        />
      </Section>
      {account && <SecondFactor account={account} password={password(t`Your password`)} />}
      {sendsMail && (
        <Section title={t`E-mail address`}>
          <CommandForm
            label={t`Change address`}
            look="plain"
            fields={[{ name: 'email', label: t`New e-mail address`, type: 'email', autoComplete: 'email' }, ...password(t`Your password`)]}
            run={(body) => send('POST', '/api/users/address', { body })}
            done={t`Open the link that we have mailed to the new address.`}
          />
        </Section>
      )}
      <Section title={t`Your data`}>
        <p>{t`Your account, orders, payments, listings and shows, as a JSON file.`}</p>
        <CommandForm label={t`Download your data`} look="plain" fields={[]} run={() => exportAccount(user?.id)} done={t`The file is complete.`} />
      </Section>
      <Section title={t`Close the account`}>
        <p>{t`This cannot be undone. Your address and password are deleted, while records of your orders and sales remain. Unsold listings are withdrawn. Tickets that you hold stay valid, but you can no longer open them here, so download them first. You get no more mail, not even if a show is moved or cancelled, or a resale of yours is undone.`}</p>
        <CommandForm label={t`Close account for good`} look="danger" fields={password(t`Password, to confirm`)} confirm={closing} run={close} />
      </Section>
    </Page>
  );
}
