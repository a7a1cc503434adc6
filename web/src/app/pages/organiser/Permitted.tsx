// Pages for some roles, and pages about something that one organisation owns.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { ButtonLink } from '@/components/Button';
import { Empty, TicketSkeletons } from '@/components/Page';
import { useSwitchTo } from '@/lib/organisations';
import { Redirect } from '@/lib/router';
import { type Permission, useSeller } from '@/lib/seller';
import { SignedIn } from '../SignedIn';

export function NotPermitted(): ReactNode {
  const title = t`Your role does not allow this`;
  return <Empty page name={title} title={title} action={<ButtonLink to="/organisation">{t`See your role`}</ButtonLink>} />;
}

export function Permitted({ to, children }: { to: Permission; children: ReactNode }): ReactNode {
  return <SignedIn>{useSeller().may(to) ? children : <NotPermitted />}</SignedIn>;
}

/** Switches to the owning organisation. Anybody who is not its member is sent to `otherwise`. */
export function AsOwner({ id, otherwise, children }: { id: string; otherwise: string; children: ReactNode }): ReactNode {
  const state = useSwitchTo(id);
  return state === 'done' ? children : state === 'waiting' ? <TicketSkeletons count={1} /> : <Redirect to={otherwise} />;
}
