// An organisation's members. An owner can change their roles and remove them.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { CommandForm } from '@/components/CommandForm';
import { Disclosure } from '@/components/Disclosure';
import { Section } from '@/components/Page';
import { announce } from '@/lib/announce';
import { useSeller } from '@/lib/seller';
import { useCurrentUser } from '@/lib/session';
import { type Team, useChange } from './api';
import css from './organisations.module.css';
import { roleNames, RoleSelect } from './roles';

type Member = Team['members'][number];

const below = ({ userId }: Member): string => `/members/${encodeURIComponent(userId)}`;

export function Members({ team }: { team: Team }): ReactNode {
  const { may } = useSeller();
  const user = useCurrentUser();
  const owners = team.members.filter(({ role }) => role === 'owner');
  // A user stays the owner of their own organisation, and so does any organisation's only owner.
  const isFixed = ({ userId, role }: Member): boolean => userId === team.id || (role === 'owner' && owners.length === 1);
  return (
    <Section title={t`Members`}>
      <ul className={css.rows}>
        {team.members.map((member) => (
          <li key={member.userId}>
            <p>
              <bdi>{member.email || member.userId}</bdi>
              <small>{[roleNames()[member.role], member.secondFactor ? t`Has a second factor` : team.requiresSecondFactor && t`Needs a second factor`].filter(Boolean).join(' · ')}</small>
            </p>
            {may('own') && !isFixed(member) && (
              <Disclosure
                about={member.email}
                items={[
                  { label: t`Change the role…`, form: (close) => <RoleChange member={member} onDone={close} /> },
                  member.userId !== user?.id && { label: t`Remove…`, form: () => <Removal member={member} /> },
                ]}
              />
            )}
          </li>
        ))}
      </ul>
    </Section>
  );
}

function RoleChange({ member, onDone }: { member: Member; onDone: () => void }): ReactNode {
  const change = useChange();
  const [role, setRole] = useState(member.role);
  const save = async (): Promise<void> => {
    await change('PUT', below(member), { role });
    announce(t`The role is changed.`);
    onDone();
  };
  return (
    <>
      <RoleSelect value={role} onChange={setRole} />
      {member.role === 'owner' && role !== 'owner' && <p>{t`The API keys and open invitations that this member made will end.`}</p>}
      <CommandForm label={t`Save the role`} fields={[]} run={save} />
    </>
  );
}

function Removal({ member }: { member: Member }): ReactNode {
  const change = useChange();
  const remove = async (): Promise<void> => {
    await change('DELETE', below(member));
    announce(t`The member is removed.`);
  };
  return (
    <>
      <p>{t`Their access ends at once, as do the API keys and invitations that they made. Staff links stay valid until you revoke them.`}</p>
      <CommandForm label={t`Remove this member`} look="danger" fields={[]} run={remove} />
    </>
  );
}
