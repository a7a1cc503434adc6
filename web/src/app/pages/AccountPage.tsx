import { useState } from 'react';
import { Notice } from '@/components/Notice';
import { Page, PageHead, Panel } from '@/components/Page';
import { AccountForm, type AccountMode } from '@/features/accounts/AccountForm';
import { ForgotLink } from '@/features/accounts/Recovery';
import { Link, Redirect, safeReturn, useLocation, wayIn } from '@/lib/router';
import { useCurrentUser } from '@/lib/session';
import { accountTexts } from '@/lib/accountTexts';

export const SignInPage = () => <AccountPage mode="signin" />;
export const SignUpPage = () => <AccountPage mode="signup" />;

function AccountPage({ mode }: { mode: AccountMode }) {
  const { search } = useLocation();
  const to = safeReturn(search.get('to'));
  const user = useCurrentUser();
  const [first] = useState(user);
  const words = accountTexts.account;
  const other = mode === 'signin' ? 'signup' : 'signin';
  const title = mode === 'signin' ? words.signInTitle : words.signUpTitle;
  // With another tab. Whoever was here before wants another account.
  if (first === null && user) return <Redirect to={to} />;
  return (
    <Page title={mode === 'signin' ? words.signIn : words.signUp} narrow>
      <PageHead title={title} lead={mode === 'signin' ? words.signInLead : words.signUpLead} />
      {search.has('closed') && !user && <Notice title={words.closed} />}
      <Panel>
        <AccountForm mode={mode} returnTo={to} />
      </Panel>
      <p>
        {mode === 'signin' ? words.noAccount : words.haveAccount}{' '}
        <Link to={wayIn(other)}>{mode === 'signin' ? words.signUp : words.signIn}</Link>
      </p>
      {mode === 'signin' && <ForgotLink />}
    </Page>
  );
}
