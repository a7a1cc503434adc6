// Which page an address shows.
import { type QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { type ComponentType, lazy, type ReactNode, Suspense, useSyncExternalStore } from 'react';
import { TicketSkeletons } from '@/components/Page';
import { LiveContext } from '@/lib/liveState';
import { match, useLocation } from '@/lib/router';
import { CrashBoundary } from './CrashBoundary';
import { ListPage } from './pages/ListPage';
import { NotFoundPage } from './pages/NotFoundPage';
import { areListsIncomplete, watchLists } from '@/lib/incomplete';
import { patiently } from '@/lib/patiently';
import { Shell } from './Shell';
import './translated';
import { useLiveFeed } from './useLiveFeed';
import { useWhoIsHere } from './useWhoIsHere';

// What the list does not need comes later: tickets, orders, selling and accounts when the browser is
// idle, the operator's charts when somebody goes there.
const ticket = () => import('./pages/TicketPage');
const selling = () => import('./pages/selling');
const ordering = () => import('./pages/ordering');
const outcome = () => import('@/features/orders/Outcome');
const mine = () => import('./pages/mine');
const account = () => import('./pages/account');
const notice = () => import('./SessionNotice');

const later = <Script, Props extends object>(load: () => Promise<Script>, choose: (script: Script) => ComponentType<Props>) =>
  lazy(async () => ({ default: choose(await patiently(load).catch(reloadOnce)) }));

const reloaded = 'reloaded'; // the state of a place in the browser's history that was loaded again

// Somebody has just gone to a page that may be in the newer build alone. Once: while the nodes of a cluster
// are upgraded, the next one that is asked may have the older build.
function reloadOnce(error: unknown): Promise<never> {
  if (window.history.state === reloaded) throw error;
  window.history.replaceState(reloaded, '');
  window.location.reload();
  return new Promise(() => undefined);
}

const TicketPage = later(ticket, (script) => script.TicketPage);
const SellPage = later(selling, (script) => script.SellPage);
const EditTicketPage = later(selling, (script) => script.EditTicketPage);
const MyTicketsPage = later(mine, (script) => script.MyTicketsPage);
const MyOrdersPage = later(mine, (script) => script.MyOrdersPage);
const AccountPage = later(account, (script) => script.AccountPage);
const SignOutPage = later(account, (script) => script.SignOutPage);
const ForgotPage = later(account, (script) => script.ForgotPage);
const ResetPage = later(account, (script) => script.ResetPage);
const ConfirmPage = later(account, (script) => script.ConfirmPage);
const SettingsPage = later(account, (script) => script.SettingsPage);
const OrderPage = later(ordering, (script) => script.OrderPage);
const IncompleteNotice = later(() => import('./IncompleteNotice'), (script) => script.IncompleteNotice);
const SessionNotice = later(notice, (script) => script.SessionNotice);
const WalletPage = later(() => import('./pages/WalletPage'), (script) => script.WalletPage);
const DoorPage = later(() => import('./pages/DoorPage'), (script) => script.DoorPage);
const ShowsPage = later(() => import('./pages/ShowsPage'), (script) => script.ShowsPage);
const ShowPage = later(() => import('./pages/ShowPage'), (script) => script.ShowPage);
const ManageShowPage = later(() => import('./pages/ManageShowPage'), (script) => script.ManageShowPage);
const SalesPage = later(() => import('./pages/SalesPage'), (script) => script.SalesPage);
const OperatorPage = later(() => import('./pages/OperatorPage'), (script) => script.OperatorPage);

const routes: [pattern: string, page: (params: Record<string, string>) => ReactNode][] = [
  ['/', () => <ListPage />],
  ['/tickets/new', () => <SellPage />],
  ['/tickets/:id', ({ id = '' }) => <TicketPage key={id} id={id} />],
  ['/tickets/:id/edit', ({ id = '' }) => <EditTicketPage key={id} id={id} />],
  ['/my-tickets', () => <MyTicketsPage />],
  ['/selling', () => <MyTicketsPage />],
  ['/sales', () => <SalesPage />],
  ['/wallet', () => <WalletPage />],
  ['/door', () => <DoorPage />],
  ['/orders', () => <MyOrdersPage />],
  ['/orders/:id', ({ id = '' }) => <OrderPage key={id} id={id} />],
  ['/auth/signin', () => <AccountPage key="signin" mode="signin" />],
  ['/auth/signup', () => <AccountPage key="signup" mode="signup" />],
  ['/auth/signout', () => <SignOutPage />],
  ['/operator', () => <OperatorPage />],
  ['/account', () => <SettingsPage />],
  ['/auth/forgot', () => <ForgotPage />],
  ['/auth/reset', () => <ResetPage />],
  ['/auth/confirm', () => <ConfirmPage />],
  ['/shows', () => <ShowsPage />],
  ['/shows/new', () => <ManageShowPage />],
  ['/shows/mine', () => <ShowsPage mine />],
  ['/shows/:id', ({ id = '' }) => <ShowPage key={id} id={id} />],
  ['/shows/:id/manage', ({ id = '' }) => <ManageShowPage key={id} id={id} />],
];

function pageFor(path: string): ReactNode {
  for (const [pattern, page] of routes) {
    const params = match(pattern, path);
    if (params) return page(params);
  }
  return <NotFoundPage />;
}

export function App({ client }: { client: QueryClient }) {
  return (
    <QueryClientProvider client={client}>
      <CrashBoundary>
        <Suspense fallback={null}>
          <Frame />
        </Suspense>
      </CrashBoundary>
    </QueryClientProvider>
  );
}

/** What the list does not need: for when the browser has nothing better to do. */
export const fetchPages = () => void Promise.allSettled([ticket, ordering, outcome, account, selling, mine, notice].map((load) => patiently<unknown>(load)));

function Frame() {
  const { turn, elsewhere } = useWhoIsHere();
  const live = useLiveFeed();
  const { path } = useLocation();
  const isIncomplete = useSyncExternalStore(watchLists, areListsIncomplete);
  const news = (elsewhere !== undefined || isIncomplete) && (
    <Suspense fallback={null}>
      {elsewhere !== undefined && <SessionNotice key={`${turn} ${elsewhere?.id}`} who={elsewhere} />}
      {isIncomplete && <IncompleteNotice />}
    </Suspense>
  );
  return (
    <LiveContext value={live}>
      <Shell notice={news}>
        <CrashBoundary key={`${turn} ${path}`}>
          <Suspense fallback={<TicketSkeletons count={1} />}>{pageFor(path)}</Suspense>
        </CrashBoundary>
      </Shell>
    </LiveContext>
  );
}
