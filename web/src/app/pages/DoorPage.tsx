import { type ReactNode, useEffect, useState } from 'react';
import { Page, PageHead } from '@/components/Page';
import { Scanner } from '@/features/admission/Scanner';
import { StaffLinks } from '@/features/admission/StaffLinks';
import { doorTexts } from '@/lib/admissionTexts';
import { Redirect, useLocation, wayIn } from '@/lib/router';
import { useCurrentUser } from '@/lib/session';

const tokenInAddress = (): string | undefined => /^#(door_\w+)/.exec(window.location.hash)?.[1];

export function DoorPage(): ReactNode {
  const user = useCurrentUser();
  const showId = /^[0-9a-f]{24}$/.exec(useLocation().search.get('show') ?? '')?.[0];
  const [token, setToken] = useState(tokenInAddress);
  useEffect(() => {
    const follow = (): void => setToken((before) => tokenInAddress() ?? before);
    window.addEventListener('hashchange', follow);
    return () => window.removeEventListener('hashchange', follow);
  }, []);
  if (!token && user === null) return <Redirect to={wayIn()} />;
  return (
    <Page narrow title={doorTexts.title}>
      <PageHead title={doorTexts.title} lead={doorTexts.lead} />
      <Scanner key={`${showId} ${token}`} showId={showId} token={token} />
      {!token && user && <StaffLinks userId={user.id} showId={showId} />}
    </Page>
  );
}
