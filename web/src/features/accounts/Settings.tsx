// The signed-in user's account: address, password, data and closing.
import { useQuery, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { CommandForm } from '@/components/CommandForm';
import { Page, PageHead, Section } from '@/components/Page';
import { accountTexts } from '@/lib/accountTexts';
import { announce } from '@/lib/announce';
import { send } from '@/lib/api';
import type { components } from '@/lib/api-types';
import { navigate } from '@/lib/router';
import { becomes, useCurrentUser } from '@/lib/session';
import { exportAccount } from './exportAccount';
import { useNewPasswordField, useSendsMail } from './Recovery';
import { words } from './settingsTexts';

const current_password = { type: 'password', autoComplete: 'current-password' };

export function Settings(): ReactNode {
  const client = useQueryClient();
  const user = useCurrentUser();
  const sendsMail = useSendsMail();
  const newPassword = useNewPasswordField();
  const { data: account } = useQuery({
    queryKey: ['account', user?.id],
    queryFn: async () => (await send<components['schemas']['Account']>('GET', '/api/users/me', { own: true, fresh: true })).data,
    gcTime: 0,
  });
  const close = async (body: Record<string, string>): Promise<void> => {
    await send('DELETE', '/api/users/me', { body });
    navigate('/auth/signup?closed');
    becomes(client, null);
    announce(accountTexts.account.closed);
  };
  return (
    <Page title={words.title} narrow>
      <PageHead title={words.title} lead={<bdi>{user?.email}</bdi>} />
      {sendsMail && account?.confirmed === false && (
        <Section title={words.confirm.title}>
          <p>{words.confirm.needed}</p>
          <CommandForm label={words.confirm.resend} look="plain" fields={[]} run={() => send('POST', '/api/users/confirmation')} done={words.confirm.sent} />
        </Section>
      )}
      <Section title={words.change.title}>
        <CommandForm
          label={words.change.action}
          fields={[{ name: 'currentPassword', label: words.currentPassword, ...current_password }, newPassword]}
          run={(body) => send('POST', '/api/users/password', { body })}
          done={words.change.done}
        />
      </Section>
      <Section title={words.data.title}>
        <p>{words.data.body}</p>
        <CommandForm label={words.data.action} look="plain" fields={[]} run={() => exportAccount(user?.id)} done={words.data.done} />
      </Section>
      <Section title={words.close.title}>
        <p>{words.close.body}</p>
        <CommandForm label={words.close.action} look="danger" fields={[{ name: 'password', label: words.close.password, ...current_password }]} run={close} />
      </Section>
    </Page>
  );
}
