// Signing in, up and out: one piece of script, fetched when the browser has nothing better to do.
export { SignInPage, SignUpPage } from './AccountPage';
export { SignOutPage } from './SignOutPage';
export { SettingsPage } from './SettingsPage';
export { AddressPage, ConfirmPage, ForgotPage, ResetPage } from '@/features/accounts/Recovery';
export { LinkPage } from '@/features/accounts/SignInLink';
