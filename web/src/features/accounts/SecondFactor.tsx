// Setting up, replacing and removing the account's second factor.
import { plural, t } from '@lingui/core/macro';
import { useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { type CommandField, CommandForm } from '@/components/CommandForm';
import { CopyField } from '@/components/CopyField';
import { Disclosure } from '@/components/Disclosure';
import { Notice } from '@/components/Notice';
import { Section } from '@/components/Page';
import { ProveAddress } from '@/components/ProveAddress';
import { QrCode } from '@/components/QrCode';
import { type Account, account_key } from '@/lib/account';
import { announce } from '@/lib/announce';
import { send } from '@/lib/api';
import type { Schemas } from '@/lib/schema';
import { useShop } from '@/lib/shop';

const path = '/api/users/second-factor';

type Secret = Schemas['SecondFactorSecret'];

/** `password` is the field for the account's password, if it has one. */
export function SecondFactor({
  account,
  password,
}: {
  account: Account;
  password: CommandField[];
}): ReactNode {
  const client = useQueryClient();
  const { sendsMail } = useShop();
  const [secret, setSecret] = useState<Secret>();
  const [codes, setCodes] = useState<string[]>();
  const refresh = (): Promise<void> => client.invalidateQueries({ queryKey: account_key });
  const begin = async (): Promise<void> =>
    setSecret((await send<Secret>('POST', `${path}/secret`)).data);
  const finish = async (values: Record<string, string>): Promise<void> => {
    setCodes(
      (
        await send<{ recoveryCodes: string[] }>('POST', path, {
          body: { ...values, token: secret?.token },
        })
      ).data.recoveryCodes,
    );
    setSecret(undefined);
    await refresh();
  };
  const remove = async (body: Record<string, string>): Promise<void> => {
    await send('DELETE', path, { body });
    await refresh();
    announce(t`The second factor is removed.`);
  };

  function step(): ReactNode {
    if (codes) return <RecoveryCodes codes={codes} onSaved={() => setCodes(undefined)} />;
    if (secret) {
      return (
        <>
          <p>{t`Scan this with an authenticator app, and enter the code that the app shows.`}</p>
          <QrCode text={secret.uri} label={t`QR code for an authenticator app`} />
          <CopyField
            label={t`Key`}
            hint={t`Enter it in the app if you cannot scan.`}
            value={secret.secret}
          />
          <CommandForm
            label={t`Turn the second factor on`}
            fields={[
              { name: 'code', label: t`New code`, inputMode: 'numeric', autoComplete: 'off' },
              ...password,
            ]}
            run={finish}
          />
        </>
      );
    }
    if (account.secondFactor) {
      const count = account.secondFactor.recoveryCodes;
      return (
        <>
          <p>{t`Signing in needs a code from your authenticator app. You have ${plural(count, { one: '# recovery code', other: '# recovery codes' })} left.`}</p>
          <CommandForm
            label={t`Replace the app and the codes`}
            look="plain"
            fields={[]}
            run={begin}
          />
          <Disclosure
            items={[
              {
                label: t`Remove…`,
                form: () => (
                  <CommandForm
                    label={t`Remove the second factor`}
                    look="danger"
                    fields={password}
                    run={remove}
                  />
                ),
              },
            ]}
          />
        </>
      );
    }
    return (
      <>
        <p>{t`With a second factor, signing in also needs a code from an app on your phone. It protects you if somebody learns your password or reads your mail.`}</p>
        {sendsMail && !account.proved ? (
          <ProveAddress label={t`First confirm my e-mail address`} />
        ) : (
          <CommandForm label={t`Set up a second factor`} look="plain" fields={[]} run={begin} />
        )}
      </>
    );
  }
  return <Section title={t`Second factor`}>{step()}</Section>;
}

function RecoveryCodes({ codes, onSaved }: { codes: string[]; onSaved: () => void }): ReactNode {
  return (
    <Notice
      tone="good"
      outcome
      title={t`The second factor is on, and other devices are signed out`}
      actions={<Button onClick={onSaved}>{t`I have saved them`}</Button>}
    >
      <p>{t`Print these recovery codes or copy them to a safe place. Each works once if you lose your phone. They are not shown again.`}</p>
      <pre>{codes.join('\n')}</pre>
    </Notice>
  );
}
