// What surrounds every page of the organiser's area: the organisation that it is for.
import { t } from '@lingui/core/macro';
import { useQueryClient } from '@tanstack/react-query';
import { Fragment, type ReactNode } from 'react';
import { Button, ButtonLink } from '@/components/Button';
import { Notice } from '@/components/Notice';
import { Empty, Page, PageHead, TicketSkeletons } from '@/components/Page';
import { MissingSecondFactor, useLacksSecondFactor } from '@/features/organisations/Security';
import { useAccount } from '@/lib/account';
import { isolated } from '@/lib/format';
import { namesResource, useOrganisations, useSwitchTo, useVenues } from '@/lib/organisations';
import { useLocation } from '@/lib/router';
import { updateChoice, useSeller } from '@/lib/seller';
import { useConfig, useCurrentUser } from '@/lib/session';

export { Switcher } from '@/features/organisations/Switcher';
export { AreaNavigation } from '../../AreaNavigation';

const isStaffLink = (): boolean => window.location.hash.startsWith('#door_');

// Without a required second factor, a member can still join, found or leave an organisation, and use a staff link.
const isOpenToAll = (path: string): boolean => path === '/join' || path === '/organisation' || isStaffLink();

function NotStaff(): ReactNode {
  const action = useAccount()?.operator ? <ButtonLink to="/operator">{t`Control room`}</ButtonLink> : <ButtonLink to="/">{t`Back to the shop`}</ButtonLink>;
  return (
    <Page title={t`Back office`}>
      <PageHead title={t`Back office`} />
      <Empty title={t`This shop sells only its own shows`} action={action}>{t`If you work here, ask an owner to invite you.`}</Empty>
    </Page>
  );
}

export function OrganiserArea({ children }: { children: ReactNode }): ReactNode {
  const client = useQueryClient();
  const user = useCurrentUser();
  const { organisation, may: _may, lost, ...chosen } = useSeller();
  const { path, search } = useLocation();
  const lacksFactor = useLacksSecondFactor();
  const isLocked = lacksFactor && !isOpenToAll(path);
  const { singleVenue } = useConfig();
  const isPending = useOrganisations().isLoading;
  const venues = useVenues();
  const venue = venues?.find(({ id }) => id === chosen.id) ?? venues?.[0];
  // A page about one show or ticket switches to its owner itself.
  const asked = useSwitchTo(namesResource(path) ? undefined : (search.get('organisation') ?? venue?.id));
  if (asked === 'waiting' || (singleVenue && user && isPending)) return <TicketSkeletons count={1} />;
  if (venues?.length === 0 && path !== '/join' && !isStaffLink()) return <NotStaff />;
  const dismiss = <Button onClick={() => updateChoice(client, chosen.id, chosen)}>{t`Dismiss`}</Button>;
  return (
    <>
      {lost !== undefined && <Notice tone="wait" title={t`You are no longer a member of ${{ name: isolated(lost) }}`} actions={dismiss} />}
      {user && asked === 'foreign' && lost === undefined && <Notice tone="wait" title={t`This link is for an organisation that you cannot work for now`} />}
      {chosen.blocked && <Notice tone="bad">{t`This organisation is blocked. Contact the operator of the shop.`}</Notice>}
      {lacksFactor && <MissingSecondFactor isPage={isLocked} />}
      {/* It may belong to another organisation, to which it then switches. */}
      {isLocked && namesResource(path) && <div hidden>{children}</div>}
      {/* Nothing that was typed for one organisation is sent for another. */}
      {!isLocked && <Fragment key={organisation}>{children}</Fragment>}
    </>
  );
}
