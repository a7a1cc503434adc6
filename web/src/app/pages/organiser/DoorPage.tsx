import { t } from '@lingui/core/macro';
import { type ReactNode, useCallback, useEffect, useState } from 'react';
import { ButtonLink } from '@/components/Button';
import css from '@/components/office.module.css';
import { Page, PageHead } from '@/components/Page';
import { GuestList } from '@/features/admission/GuestList';
import { Scanner } from '@/features/admission/Scanner';
import { ShowChoice } from '@/features/admission/ShowChoice';
import { StaffLinks } from '@/features/admission/StaffLinks';
import { Link, navigate, Redirect, useLocation, wayIn } from '@/lib/router';
import { useSeller } from '@/lib/seller';
import { useCurrentUser } from '@/lib/session';
import { NotPermitted } from './Permitted';

const tokenInAddress = (): string | undefined => /^#(door_\w+)/.exec(window.location.hash)?.[1];

// The choice is part of the address, so that a reload without a connection opens the same scanner.
const addressFor = (show: string, organisation: string | undefined, path = '/door'): string => `${path}?${new URLSearchParams({ show, ...(organisation ? { organisation } : {}) })}${window.location.hash}`;

export const GuestListPage = (): ReactNode => <DoorPage isGuestList />;

export function DoorPage({ isGuestList = false }: { id?: string; isGuestList?: boolean }): ReactNode {
  const user = useCurrentUser();
  const seller = useSeller();
  const { search } = useLocation();
  const chosen = search.get('show');
  const showId = /^[0-9a-f]{24}$/.exec(chosen ?? '')?.[0];
  const [token, setToken] = useState(tokenInAddress);
  useEffect(() => {
    const follow = (): void => setToken((before) => tokenInAddress() ?? before);
    window.addEventListener('hashchange', follow);
    return () => window.removeEventListener('hashchange', follow);
  }, []);
  const own = token ? undefined : seller.organisation;
  // The address comes first: offline nobody is known to be signed in, and waiting scans must not be sent for another seller.
  const organisation = token ? undefined : (search.get('organisation') ?? own);
  const choose = useCallback((show: string): void => navigate(addressFor(show, own), { replace: true }), [own]);
  if (!token && user === null) return <Redirect to={wayIn()} />;
  if (!token && !seller.may('admit')) return <NotPermitted />;
  if (isGuestList && showId) {
    return (
      <Page title={t`Guest list`}>
        <GuestList showId={showId} token={token} organisation={organisation} back={<ButtonLink to={addressFor(showId, organisation)}>{t`Check-in`}</ButtonLink>} />
      </Page>
    );
  }
  const links = (
    <p className={css.row}>
      <Link to={addressFor('', own)}>{t`Choose another show`}</Link>
      {showId && <Link to={addressFor(showId, organisation, '/door/guests')}>{t`Guest list`}</Link>}
    </p>
  );
  return (
    <Page narrow title={t`Check-in`}>
      <PageHead title={t`Check-in`} lead={t`Scan with the camera or a hand scanner, or look a ticket up.`} />
      {showId || chosen === 'standalone' ? (
        <Scanner key={`${showId} ${token} ${organisation}`} showId={showId} token={token} organisation={organisation} change={links} />
      ) : (
        <ShowChoice key={token} token={token} organisation={own} skipsIfEmpty={chosen === null} onChoose={choose} />
      )}
      {!token && user && seller.may('manage') && <StaffLinks userId={user.id} organisation={own} showId={showId} />}
    </Page>
  );
}
