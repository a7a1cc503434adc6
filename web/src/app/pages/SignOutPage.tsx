// A plain link that signs out, as the course's client has it. Whoever leaves a shared computer has to
// know that they have not been signed out.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { Button, ButtonLink } from '@/components/Button';
import { Notice } from '@/components/Notice';
import { Empty, Page, PageHead } from '@/components/Page';
import { leave } from '@/features/accounts/api';
import { isTransient } from '@/lib/api';
import type { CurrentUser } from '@/lib/schema';
import { useCurrentUser } from '@/lib/session';

const done = 'signed out'; // the state of a place in the browser's history that has done its work

export function SignOutPage() {
  const client = useQueryClient();
  const user = useCurrentUser();
  const { mutate, error, isPending, isIdle } = useMutation({
    mutationFn: () => leave(client),
    retry: (count, why) => count < 3 && isTransient(why), // seven seconds: a node that starts again
  });
  // Whoever is there when the link is followed. Not who signs in with another tab later, nor who
  // comes by again with the browser's back button.
  const [leaving, setLeaving] = useState<CurrentUser | null | undefined>(() => (window.history.state === done ? null : undefined));
  if (leaving === undefined && user !== undefined) setLeaving(user);
  useEffect(() => {
    if (!leaving) return;
    window.history.replaceState(done, '');
    mutate();
  }, [mutate, leaving]);
  if (user === undefined) return null;
  const toList = <ButtonLink to="/">{t`See what is for sale`}</ButtonLink>;
  if (!user) {
    return (
      <Page title={t`Sign out`}>
        <Empty page name={t`You are signed out`} title={t`You are signed out`} action={toList}>
          {t`See you at the next show.`}
        </Empty>
      </Page>
    );
  }
  const name = user.email ?? user.id;
  if (isPending || (isIdle && leaving)) {
    return (
      <Page title={t`Sign out`}>
        <Empty page name={t`Sign out`} title={t`Signing out ${{ email: name }}`} action={toList} />
      </Page>
    );
  }
  const hasFailed = isTransient(error); // refused for good: it is somebody else by now
  return (
    <Page title={t`Sign out`} narrow>
      <PageHead title={t`Sign out`} />
      <Notice
        tone={hasFailed ? 'bad' : 'plain'}
        outcome
        title={hasFailed ? t`You are still signed in as ${{ email: name }}` : t`Signed in as ${{ email: name }}`}
        actions={
          <Button look="primary" onClick={() => mutate()}>
            {hasFailed ? t`Try again` : t`Sign out`}
          </Button>
        }
      >
        {hasFailed && t`The box office did not answer. Try again before you leave this computer.`}
      </Notice>
    </Page>
  );
}
