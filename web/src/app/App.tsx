// Which page an address shows, in which area, and under which name in that area's navigation.
import { i18n } from '@lingui/core';
import { msg } from '@lingui/core/macro';
import { I18nProvider } from '@lingui/react';
import { type QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { Suspense } from 'react';
import { isEmbedded } from '@/lib/embedded';
import { patiently } from '@/lib/patiently';
import { wayIn } from '@/lib/router';
import { CrashBoundary } from './CrashBoundary';
import { Frame } from './Frame';
import * as groups from './groups';
import { OrdersIcon, SignInIcon, TicketIcon } from './Icons';
import { early, later } from './later';
import { operator_places } from './operatorTabs';
import type { Route } from './routes';
import './translated';

const list = () => import('./pages/ListPage');
const ticket = () => import('./pages/TicketPage');
const order = () => import('./pages/OrderPage');
const payment = () => import('@/features/orders/PaymentPanel');
const outcome = () => import('@/features/orders/Outcome');
const mine = () => import('./pages/mine');
const account = () => import('./pages/account');
const giftCards = () => import('./pages/GiftCardPages');
const notice = () => import('./SessionNotice');
const selling = () => import('./pages/organiser/selling');
const manage = () => import('./pages/organiser/ManageShowPage');
const office = () => import('./pages/organiser/office');
const orders = () => import('./pages/organiser/orders/OrderPages');
const door = () => import('./pages/organiser/DoorPage');
const halls = () => import('./pages/organiser/HallPages');
const seasons = () => import('./pages/organiser/seasons/SeasonPages');
const production = () => import('./pages/organiser/ManageProductionPage');

const ListPage = early(list, 'ListPage');
const EmbeddedShop = later(() => import('./EmbeddedShop'), 'EmbeddedShop');
const LegalPage = later(() => import('./pages/LegalPage'), 'LegalPage');

// The first pattern that fits wins. http/page/page.cpp lists the same patterns in the same order.
const routes: Route[] = [
  ['/', 'buyer', ListPage, { rank: 1, label: msg`For sale`, icon: TicketIcon }],
  ['/tickets/new', 'organiser', later(selling, 'SellPage')],
  ['/tickets/:id', 'buyer', later(ticket, 'TicketPage')],
  ['/tickets/:id/edit', 'organiser', later(selling, 'EditTicketPage')],
  ['/my-tickets', 'buyer', later(mine, 'MyTicketsPage'), { rank: 3, label: msg`My tickets`, icon: OrdersIcon, only: 'users' }],
  ['/selling', 'organiser', later(selling, 'ListingsPage'), { rank: 7, label: msg`Listings`, group: groups.selling }],
  ['/sales', 'organiser', later(() => import('./pages/organiser/SalesPage'), 'SalesPage'), { rank: 11, label: msg`Sales and payouts`, group: groups.money, needs: 'manage' }],
  ['/wallet', 'buyer', later(() => import('./pages/WalletPage'), 'WalletPage')],
  ['/door', 'organiser', later(door, 'DoorPage'), { rank: 4, label: msg`Check-in`, group: groups.venue, needs: 'admit' }],
  ['/orders', 'buyer', later(mine, 'MyOrdersPage')],
  ['/orders/:id', 'buyer', later(order, 'OrderPage')],
  ['/auth/signin', 'buyer', later(account, 'SignInPage'), { rank: 3, label: msg`Sign in`, icon: SignInIcon, only: 'guests', to: wayIn }],
  ['/auth/signup', 'buyer', later(account, 'SignUpPage')],
  ['/auth/signout', 'buyer', later(account, 'SignOutPage')],
  ['/operator', 'operator', later(() => import('./pages/operator/OperatorPage'), 'OperatorPage'), ...operator_places],
  ['/account', 'buyer', later(account, 'SettingsPage')],
  ['/auth/forgot', 'buyer', later(account, 'ForgotPage')],
  ['/auth/reset', 'buyer', later(account, 'ResetPage')],
  ['/auth/confirm', 'buyer', later(account, 'ConfirmPage')],
  ['/shows', 'buyer', ListPage],
  ['/shows/new', 'organiser', later(manage, 'NewShowPage')],
  ['/shows/mine', 'organiser', later(() => import('./pages/organiser/MyShowsPage'), 'MyShowsPage'), { rank: 5, label: msg`My shows`, group: groups.selling }],
  ['/shows/:id', 'buyer', early(() => import('./pages/ShowPage'), 'ShowPage')],
  ['/shows/:id/manage', 'organiser', later(manage, 'ManageShowPage')],
  ['/productions/new', 'organiser', later(production, 'NewProductionPage')],
  ['/productions/:id', 'buyer', early(() => import('./pages/ProductionPage'), 'ProductionPage')],
  ['/productions/:id/manage', 'organiser', later(production, 'ManageProductionPage')],
  ['/box-office', 'organiser', later(office, 'BoxOfficePage'), { rank: 3, label: msg`Box office`, group: groups.venue, needs: 'counter' }],
  ['/codes', 'organiser', later(office, 'CodesPage'), { rank: 8, label: msg`Promo codes`, group: groups.selling, needs: 'edit' }],
  ['/audience', 'organiser', later(office, 'AudiencePage'), { rank: 10, label: msg`Audience`, group: groups.selling, needs: 'sales' }],
  ['/invoices', 'organiser', later(office, 'InvoicesPage'), { rank: 12, label: msg`Invoices`, group: groups.money, needs: 'manage' }],
  ['/organisation', 'organiser', later(() => import('./pages/organiser/OrganisationPage'), 'OrganisationPage'), { rank: 13, label: msg`Organisation`, group: groups.settings }],
  ['/join', 'organiser', later(() => import('./pages/organiser/JoinPage'), 'JoinPage')],
  ['/gift', 'buyer', later(() => import('./pages/GiftPage'), 'GiftPage')],
  ['/auth/address', 'buyer', later(account, 'AddressPage')],
  ['/imprint', 'buyer', LegalPage],
  ['/terms', 'buyer', LegalPage],
  ['/privacy', 'buyer', LegalPage],
  ['/office', 'organiser', later(() => import('./pages/organiser/overview/OverviewPage'), 'OverviewPage'), { rank: 1, label: msg`Overview`, needs: 'sales' }],
  ['/office/orders', 'organiser', later(orders, 'OrdersPage'), { rank: 2, label: msg`Orders`, needs: 'sales' }],
  ['/office/orders/:id', 'organiser', later(orders, 'StaffOrderPage')],
  ['/door/guests', 'organiser', later(door, 'GuestListPage')],
  ['/auth/link', 'buyer', later(account, 'LinkPage')],
  ['/halls', 'organiser', later(halls, 'HallsPage'), { rank: 14, label: msg`Halls`, group: groups.settings, needs: 'edit' }],
  ['/halls/:id', 'organiser', later(halls, 'HallPage')],
  ['/website', 'organiser', later(() => import('./pages/organiser/WebsitePage'), 'WebsitePage'), { rank: 15, label: msg`Your website`, group: groups.settings, needs: 'edit' }],
  ['/office/seasons', 'organiser', later(seasons, 'SeasonsPage'), { rank: 6, label: msg`Seasons`, group: groups.selling, needs: 'edit' }],
  ['/office/seasons/:id', 'organiser', later(seasons, 'SeasonPage')],
  ['/office/gift-cards', 'organiser', later(() => import('./pages/organiser/GiftCardsPage'), 'GiftCardsPage'), { rank: 9, label: msg`Gift cards`, group: groups.selling, needs: 'counter' }],
  ['/basket', 'buyer', later(() => import('./pages/BasketPage'), 'BasketPage')],
  ['/gift-cards', 'buyer', later(giftCards, 'GiftCardsPage')],
  ['/sellers/:id/gift-cards', 'buyer', later(giftCards, 'BuyGiftCardPage')],
  ['/sellers/:seller/seasons/:id', 'buyer', later(() => import('./pages/SeasonPage'), 'SeasonPage')],
];

export function App({ client }: { client: QueryClient }) {
  return (
    <QueryClientProvider client={client}>
      <I18nProvider i18n={i18n}>
        <CrashBoundary>
          <Suspense fallback={null}>
            {isEmbedded() ? <EmbeddedShop /> : <Frame routes={routes} />}
          </Suspense>
        </CrashBoundary>
      </I18nProvider>
    </QueryClientProvider>
  );
}

/** What a buyer is likely to need next: for when the browser has nothing better to do. */
export const fetchPages = () => void Promise.allSettled([list, ticket, order, payment, outcome, account, mine, notice].map((load) => patiently<unknown>(load)));
