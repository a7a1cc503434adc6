// Open invitations, and an owner's form for a new one.
import { t } from '@lingui/core/macro';
import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { CommandForm } from '@/components/CommandForm';
import { CopyField } from '@/components/CopyField';
import { ErrorNotice } from '@/components/Notice';
import { Section } from '@/components/Page';
import { announce } from '@/lib/announce';
import { formatDateTime } from '@/lib/format';
import type { Role } from '@/lib/schema';
import { useSeller } from '@/lib/seller';
import { type Team, useChange } from './api';
import css from './organisations.module.css';
import { roleNames, RoleSelect } from './roles';

export function Invitations({ team: { invitations } }: { team: Team }): ReactNode {
  const isOwner = useSeller().may('own');
  const change = useChange();
  const [role, setRole] = useState<Role>('editor');
  const withdraw = useMutation({ mutationFn: (id: string) => change('DELETE', `/invitations/${id}`), onSuccess: () => announce(t`The invitation is withdrawn.`) });
  const invite = async ({ email = '' }: Record<string, string>): Promise<void> => {
    await change('POST', '/invitations', { email: email.trim(), role });
    announce(t`The invitation is ready.`);
  };
  if (!isOwner && invitations.length === 0) return null;
  return (
    <Section title={t`Invitations`}>
      {isOwner && (
        <div className={css.narrow}>
          <RoleSelect value={role} onChange={setRole} />
          <CommandForm label={t`Invite`} fields={[{ name: 'email', label: t`E-mail`, type: 'email', autoComplete: 'off' }]} run={invite} />
        </div>
      )}
      <ErrorNotice error={withdraw.error} />
      {invitations.length > 0 && (
        <ul className={css.rows}>
          {invitations.map(({ id, email, role: offered, expiresAt, path }) => (
            <li key={id}>
              <p>
                <bdi>{email}</bdi>
                <small>{t`${{ role: roleNames()[offered] }} · valid until ${{ time: formatDateTime(new Date(expiresAt)) }}`}</small>
              </p>
              {isOwner && (
                <Button aria-label={t`Withdraw the invitation of ${email}`} busy={withdraw.isPending && withdraw.variables === id} onClick={() => withdraw.mutate(id)}>
                  {t`Withdraw`}
                </Button>
              )}
              {path && (
                <div className={css.whole}>
                  <CopyField label={t`Invitation link`} hint={t`If no mail arrives, give this link to the invited person. It works once.`} value={window.location.origin + path} />
                </div>
              )}
            </li>
          ))}
        </ul>
      )}
    </Section>
  );
}
