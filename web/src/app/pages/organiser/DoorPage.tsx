import { t } from '@lingui/core/macro';
import { type ReactNode, useEffect, useState } from 'react';
import { Page, PageHead } from '@/components/Page';
import { Scanner } from '@/features/admission/Scanner';
import { ShowChoice } from '@/features/admission/ShowChoice';
import { StaffLinks } from '@/features/admission/StaffLinks';
import { Link, navigate, Redirect, useLocation, wayIn } from '@/lib/router';
import { useCurrentUser } from '@/lib/session';

const tokenInAddress = (): string | undefined => /^#(door_\w+)/.exec(window.location.hash)?.[1];

// The choice is part of the address, so that a reload without a connection opens the same scanner.
const addressFor = (show: string): string => `/door?show=${show}${window.location.hash}`;
const choose = (show: string): void => navigate(addressFor(show), { replace: true });

export function DoorPage(): ReactNode {
  const user = useCurrentUser();
  const chosen = useLocation().search.get('show');
  const showId = /^[0-9a-f]{24}$/.exec(chosen ?? '')?.[0];
  const [token, setToken] = useState(tokenInAddress);
  useEffect(() => {
    const follow = (): void => setToken((before) => tokenInAddress() ?? before);
    window.addEventListener('hashchange', follow);
    return () => window.removeEventListener('hashchange', follow);
  }, []);
  if (!token && user === null) return <Redirect to={wayIn()} />;
  return (
    <Page narrow title={t`Check-in`}>
      <PageHead title={t`Check-in`} lead={t`Scan with the camera or a hand scanner, or look a ticket up.`} />
      {showId || chosen === 'standalone' ? (
        <Scanner key={`${showId} ${token}`} showId={showId} token={token} change={<Link to={addressFor('')}>{t`Choose another show`}</Link>} />
      ) : (
        <ShowChoice key={token} token={token} skipsIfEmpty={chosen === null} onChoose={choose} />
      )}
      {!token && user && <StaffLinks userId={user.id} showId={showId} />}
    </Page>
  );
}
