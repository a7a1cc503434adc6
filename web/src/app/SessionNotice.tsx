// Says that another tab changed who is signed in. It stays until the person goes somewhere else;
// being sent to the sign-in is not that.
import { t } from '@lingui/core/macro';
import { useEffect, useState } from 'react';
import { ButtonLink } from '@/components/Button';
import { Notice } from '@/components/Notice';
import { announce } from '@/lib/announce';
import { useLocation, wayIn } from '@/lib/router';
import type { CurrentUser } from '@/lib/schema';

export function SessionNotice({ who, wasSignedIn }: { who: CurrentUser | null; wasSignedIn: boolean }) {
  const { path } = useLocation();
  const isSignIn = path.startsWith('/auth/');
  const [at, setAt] = useState(path);
  const [over, setOver] = useState(false);
  if (at !== path) {
    setAt(path);
    if (!isSignIn || who) setOver(true);
  }
  const title = over ? null : who ? t`You are now signed in as ${{ email: who.email ?? who.id }}` : t`You have been signed out`;
  useEffect(() => {
    if (title) announce(t`The account has changed.`); // the notice has the rest
  }, [title]);
  if (title === null) return null;
  const signIn = !who && !isSignIn && <ButtonLink to={wayIn()}>{t`Sign in`}</ButtonLink>;
  return (
    <Notice tone="wait" title={title} actions={signIn}>
      {who ? wasSignedIn && t`That happened in another tab. Nothing was done under the wrong name.` : t`In another tab, on another device, or because your session has ended.`}
    </Notice>
  );
}
