// The roles in words, and the control that chooses one.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Select } from '@/components/Select';
import type { Role } from '@/lib/schema';

export const roleNames = (): Record<Role, string> => ({ owner: t`Owner`, manager: t`Manager`, editor: t`Editor`, box_office: t`Box office`, door: t`Door` });

export const roleRights = (): Record<Role, string> => ({
  owner: t`Can do everything, including payouts, members and API keys.`,
  manager: t`Can edit, sell, scan, refund and cancel, and sees the money.`,
  editor: t`Can create, edit and publish shows, and sees their sales. Cannot refund, cancel or scan.`,
  box_office: t`Sells and refunds at the box office, sees sales, sets house seats aside and scans tickets.`,
  door: t`Scans tickets.`,
});

export function RoleSelect({ value, onChange }: { value: Role; onChange: (role: Role) => void }): ReactNode {
  return <Select label={t`Role`} hint={roleRights()[value]} value={value} options={Object.entries(roleNames())} onChange={(role) => onChange(role as Role)} />;
}
