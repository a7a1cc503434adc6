// Shows the page of the current address in its area, with what has changed around it.
import { useLingui } from '@lingui/react';
import { Fragment, type ReactNode, Suspense, useEffect, useState, useSyncExternalStore } from 'react';
import { TicketSkeletons } from '@/components/Page';
import { onOldSession } from '@/lib/api';
import { areListsIncomplete, watchLists } from '@/lib/incomplete';
import { loadOrganiserMessages } from '@/lib/language';
import { LiveContext } from '@/lib/liveState';
import { useLocation } from '@/lib/router';
import { useCurrentUser } from '@/lib/session';
import { CrashBoundary } from './CrashBoundary';
import { later } from './later';
import { resolve, type Route } from './routes';
import { Shell } from './Shell';
import { useLiveFeed } from './useLiveFeed';
import { useWhoIsHere } from './useWhoIsHere';

const IncompleteNotice = later(() => import('./IncompleteNotice'), 'IncompleteNotice');
const SessionNotice = later(() => import('./SessionNotice'), 'SessionNotice');
const SignInAgain = later(() => import('@/features/accounts/SignInAgain'), 'SignInAgain');

// Shows its children once the rest of the catalogue is here. The operator's pages share parts with the organiser's.
const WithAllMessages = later(() => loadOrganiserMessages().then(() => ({ Loaded: ({ children }: { children: ReactNode }) => children })), 'Loaded');

const organiser = () => Promise.all([import('./pages/organiser/area'), loadOrganiserMessages()]).then(([script]) => script);
const Switcher = later(organiser, 'Switcher');
const AreaNavigation = later(organiser, 'AreaNavigation');
const surroundings = { buyer: Fragment, organiser: later(organiser, 'OrganiserArea'), operator: WithAllMessages };

/** Holds the requests that need a recent sign-in until its dialog has ended. */
function SignInOnDemand(): ReactNode {
  const [waiting, setWaiting] = useState<((isSignedIn: boolean) => void)[]>([]);
  useEffect(() => onOldSession(() => new Promise((resolve) => setWaiting((others) => [...others, resolve]))), []);
  const end = (isSignedIn: boolean): void => {
    setWaiting([]);
    for (const resume of waiting) resume(isSignedIn);
  };
  return <Suspense fallback={null}>{waiting.length > 0 && <SignInAgain onEnd={end} />}</Suspense>;
}

export function Frame({ routes }: { routes: Route[] }) {
  useLingui(); // another language renders everything below again, and keeps what was typed
  const { turn, elsewhere, wasSignedIn } = useWhoIsHere();
  const live = useLiveFeed();
  const user = useCurrentUser();
  const { path } = useLocation();
  const { area, Page, id } = resolve(routes, path);
  const Surroundings = surroundings[area];
  const isIncomplete = useSyncExternalStore(watchLists, areListsIncomplete);
  const news = (elsewhere !== undefined || isIncomplete) && (
    <Suspense fallback={null}>
      {elsewhere !== undefined && <SessionNotice key={`${turn} ${elsewhere?.id}`} who={elsewhere} wasSignedIn={wasSignedIn} />}
      {isIncomplete && <IncompleteNotice />}
    </Suspense>
  );
  // Door staff who have a link are not signed in, and can open no other page.
  const hasSidebar = area === 'operator' || (area === 'organiser' && user !== null);
  const sidebar = hasSidebar && (
    <Suspense fallback={<div />}>
      <AreaNavigation key={area} routes={routes} area={area} switcher={area === 'organiser' && <Switcher />} />
    </Suspense>
  );
  return (
    <LiveContext value={live}>
      <Shell routes={routes} area={area} notice={news} sidebar={sidebar}>
        <CrashBoundary key={`${turn} ${path}`}>
          <Suspense fallback={<TicketSkeletons count={1} />}>
            <Surroundings>
              <Page id={id} />
            </Surroundings>
          </Suspense>
          <SignInOnDemand />
        </CrashBoundary>
      </Shell>
    </LiveContext>
  );
}
