// Asks for a new sign-in, which granting access and opening the payout settings need.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Button } from '@/components/Button';
import { CommandForm } from '@/components/CommandForm';
import { Dialog } from '@/components/Dialog';
import { ProveAddress } from '@/components/ProveAddress';
import { useAccount } from '@/lib/account';
import { send } from '@/lib/api';

export function SignInAgain({ onEnd }: { onEnd: (isSignedIn: boolean) => void }): ReactNode {
  const account = useAccount();
  const signIn = async (values: Record<string, string>): Promise<void> => {
    await send('POST', '/api/users/signin', {
      body: { ...values, email: account?.email },
      actsFor: null,
    });
    onEnd(true);
  };
  return (
    <Dialog title={t`Confirm that it is you`} closeLabel={t`Cancel`} onClose={() => onEnd(false)}>
      <p>{t`This step needs a recent sign-in. It goes on as soon as you have signed in.`}</p>
      {account?.passwordless ? (
        <>
          <ProveAddress label={t`Mail me a link`} />
          <Button look="primary" onClick={() => onEnd(true)}>{t`I have opened the link`}</Button>
        </>
      ) : (
        account && (
          <CommandForm
            label={t`Continue`}
            fields={[
              {
                name: 'password',
                label: t`Your password`,
                type: 'password',
                autoComplete: 'current-password',
                autoFocus: true,
              },
            ]}
            run={signIn}
          />
        )
      )}
    </Dialog>
  );
}
