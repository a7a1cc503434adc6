import { t } from '@lingui/core/macro';
import { useState } from 'react';
import { ButtonLink } from '@/components/Button';
import { Notice } from '@/components/Notice';
import { Page, PageHead, Panel } from '@/components/Page';
import { AccountForm, type AccountMode } from '@/features/accounts/AccountForm';
import { OtherWaysIn } from '@/features/accounts/Recovery';
import { Link, Redirect, safeReturn, useLocation, wayIn } from '@/lib/router';
import { useConfig, useCurrentUser } from '@/lib/session';
import { useShop } from '@/lib/shop';

export const SignInPage = () => <AccountPage mode="signin" />;
export const SignUpPage = () => <AccountPage mode="signup" />;

function AccountPage({ mode }: { mode: AccountMode }) {
  const { search } = useLocation();
  const to = safeReturn(search.get('to'));
  const user = useCurrentUser();
  const { sendsMail } = useShop();
  const { singleVenue } = useConfig();
  const [first] = useState(user);
  const other = mode === 'signin' ? 'signup' : 'signin';
  const title = mode === 'signin' ? t`Welcome back` : t`Come on in`;
  // With another tab. Whoever was here before wants another account.
  if (first === null && user) return <Redirect to={to} />;
  return (
    <Page title={mode === 'signin' ? t`Sign in` : t`Sign up`} narrow>
      <PageHead title={title} lead={singleVenue ? t`An account keeps your tickets in one place.` : mode === 'signin' ? t`Sign in to buy and sell.` : t`An e-mail address and a password are all you need to buy and sell.`} />
      {search.has('closed') && !user && <Notice title={t`Your account is closed.`} />}
      <Panel>
        <AccountForm mode={mode} returnTo={to} />
        {mode === 'signin' && sendsMail && (
          <>
            <p>{t`Bought as a guest, or have no password?`}</p>
            <ButtonLink to={wayIn('link')}>{t`Sign in with a link`}</ButtonLink>
          </>
        )}
      </Panel>
      <p>
        {mode === 'signin' ? t`New here?` : t`Been here before?`}{' '}
        <Link to={wayIn(other)}>{mode === 'signin' ? t`Sign up` : t`Sign in`}</Link>
      </p>
      <OtherWaysIn hasAccount={mode === 'signin'} />
    </Page>
  );
}
