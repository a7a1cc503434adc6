// "Find my tickets": asking for a sign-in link, and the page that the link opens.
import { t } from '@lingui/core/macro';
import { useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { CommandForm } from '@/components/CommandForm';
import { Notice } from '@/components/Notice';
import { Page, PageHead, Panel, Section } from '@/components/Page';
import { mailLink, takeReturnFromLink } from '@/lib/account';
import { announce } from '@/lib/announce';
import { command, hasCode } from '@/lib/api';
import { newKey } from '@/lib/intent';
import { useLinkToken } from '@/lib/linkToken';
import { Link, navigate, safeReturn, useLocation, wayIn } from '@/lib/router';
import type { Schemas, User } from '@/lib/schema';
import { becomes, lookWhoItIs } from '@/lib/session';
import { useShop } from '@/lib/shop';
import { readStored, removeStored, writeStored } from '@/lib/storage';

const token_name = 'usher:link'; // so that the page survives a reload

export function LinkPage(): ReactNode {
  useLinkToken('token', (token) => writeStored('session', token_name, token));
  const [token, setToken] = useState(() => readStored<string>('session', token_name));
  const [isSpent, setSpent] = useState(false);
  const forget = (): void => {
    removeStored('session', token_name);
    setToken(null);
    setSpent(true);
  };
  return token ? <Opened token={token} onInvalid={forget} /> : <Request isSpent={isSpent} />;
}

function Request({ isSpent }: { isSpent: boolean }): ReactNode {
  const to = useLocation().search.get('to');
  const title = to ? t`Sign in with a link` : t`Find my tickets`;
  return (
    <Page title={title} narrow>
      <PageHead
        title={title}
        lead={t`We mail you a link that signs you in and shows the orders of your address. You need no password, even if you bought as a guest.`}
      />
      {isSpent && (
        <Notice
          tone="bad"
          outcome
        >{t`This link has expired or was already used. Ask for a new one.`}</Notice>
      )}
      {useShop().sendsMail ? (
        <Panel>
          <CommandForm
            label={t`Mail me a link`}
            fields={[{ name: 'email', label: t`E-mail`, type: 'email', autoComplete: 'email' }]}
            run={({ email = '' }) => mailLink(email, to ? safeReturn(to) : undefined)}
            done={t`Check your inbox. The link works once, for an hour.`}
          />
        </Panel>
      ) : (
        <Notice>{t`This shop sends no mail. Contact it to get your tickets.`}</Notice>
      )}
      <p>
        <Link to={wayIn()}>{t`Sign in with a password`}</Link>
      </p>
    </Page>
  );
}

// Mail filters open links too, so nothing happens until a button is pressed.
function Opened({ token, onInvalid }: { token: string; onInvalid: () => void }): ReactNode {
  const client = useQueryClient();
  const [idempotencyKey] = useState(newKey);
  const [hasPassword, setHasPassword] = useState(false);
  async function complete(values: object): Promise<void> {
    try {
      const { id, email, orderIds, operator } = await command<User & Schemas['OpenedOrders']>(
        'POST',
        '/api/users/link/complete',
        { body: { ...values, token }, idempotencyKey, actsFor: null },
      );
      removeStored('session', token_name);
      becomes(client, { id, email });
      lookWhoItIs(client); // the same user now has a proved address
      const tickets = orderIds.length === 1 ? `/orders/${orderIds.join()}` : '/my-tickets?linked';
      navigate(operator ? '/operator' : (takeReturnFromLink() ?? tickets), { replace: true });
      announce(t`Signed in as ${{ email }}`);
    } catch (error) {
      if (hasCode(error, 'account_has_password')) setHasPassword(true);
      else if (hasCode(error, 'invalid_link')) onInvalid();
      else throw error;
    }
  }
  return (
    <Page title={t`Sign in with a link`} narrow>
      <PageHead
        title={t`Sign in with a link`}
        lead={
          hasPassword
            ? t`This address already has an account with a password.`
            : t`This confirms your address, signs you in, and adds the orders that were placed with it as a guest.`
        }
      />
      {hasPassword ? (
        <>
          <Panel>
            <CommandForm
              label={t`Sign in`}
              fields={[
                {
                  name: 'password',
                  label: t`Your password`,
                  type: 'password',
                  autoComplete: 'current-password',
                  autoFocus: true,
                },
              ]}
              run={complete}
            />
          </Panel>
          <Section title={t`Forgot it, or never chose one?`}>
            <p>{t`You can remove the password, because the address is yours. This signs the account out everywhere, and ends its invitations, API keys and staff links. The other members of its own organisation are removed.`}</p>
            <CommandForm
              label={t`Remove the password and sign in`}
              look="plain"
              fields={[]}
              run={(values) => complete({ ...values, removePassword: true })}
            />
          </Section>
        </>
      ) : (
        <Panel>
          <CommandForm label={t`Continue`} fields={[]} run={complete} />
        </Panel>
      )}
    </Page>
  );
}
