import type { ReactNode } from 'react';
import { Settings } from '@/features/accounts/Settings';
import { SignedIn } from './SignedIn';

export function SettingsPage(): ReactNode {
  return (
    <SignedIn>
      <Settings />
    </SignedIn>
  );
}
