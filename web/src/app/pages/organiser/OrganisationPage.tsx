import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { ApprovalNotice } from '@/components/Approval';
import { Notice } from '@/components/Notice';
import { LoadFailure, Page, PageHead, TicketSkeletons } from '@/components/Page';
import { useTeam } from '@/features/organisations/api';
import { ApiKeys } from '@/features/organisations/ApiKeys';
import { Invitations } from '@/features/organisations/Invitations';
import { Log } from '@/features/organisations/Log';
import { Members } from '@/features/organisations/Members';
import { roleNames, roleRights } from '@/features/organisations/roles';
import { Security, useLacksSecondFactor } from '@/features/organisations/Security';
import { Founding, Leaving, Naming } from '@/features/organisations/Standing';
import { useOrganisations } from '@/lib/organisations';
import { useSeller } from '@/lib/seller';
import { useConfig } from '@/lib/session';
import { SignedIn } from '../SignedIn';

export function OrganisationPage(): ReactNode {
  return (
    <SignedIn>
      <Page title={t`Organisation`}>
        <Content />
      </Page>
    </SignedIn>
  );
}

function Content(): ReactNode {
  const { name, role, approved, blocked, organisation, may } = useSeller();
  const { sellersNeedApproval, singleVenue } = useConfig();
  const isLockedOut = useLacksSecondFactor() || blocked;
  const list = useOrganisations();
  if (!list.data) return list.failureReason ? <LoadFailure error={list.failureReason} retry={() => void list.refetch()} /> : <TicketSkeletons count={1} />;
  const lead = name ? `${t`Your role: ${{ role: roleNames()[role] }}.`} ${roleRights()[role]}` : t`An organisation owns shows and money, and lets a team work on them.`;
  return (
    <>
      <PageHead title={name ? <bdi>{name}</bdi> : t`Organisation`} lead={lead} />
      <ApprovalNotice hasLink={false} />
      {sellersNeedApproval && !singleVenue && approved && !isLockedOut && <Notice tone="good" title={t`The shop has approved this organisation`} />}
      {name && !isLockedOut && may('manage') && <TeamSections />}
      {!isLockedOut && may('own') && <Naming />}
      {organisation && <Leaving />}
      {!singleVenue && <Founding />}
    </>
  );
}

function TeamSections(): ReactNode {
  const { data: team, failureReason, refetch } = useTeam();
  if (!team) return failureReason ? <LoadFailure error={failureReason} retry={() => void refetch()} /> : <TicketSkeletons count={1} />;
  return (
    <>
      <Members team={team} />
      <Invitations team={team} />
      <ApiKeys team={team} />
      {team.role === 'owner' && <Security team={team} />}
      <Log team={team} />
    </>
  );
}
