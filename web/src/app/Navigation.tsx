// The buyer's navigation.
import { i18n } from '@lingui/core';
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { isOpen, useBasket } from '@/lib/basket';
import { useVenues } from '@/lib/organisations';
import { Link, useLocation } from '@/lib/router';
import { useConfig, useCurrentUser } from '@/lib/session';
import { BasketIcon, SellingIcon } from './Icons';
import { isAt, placesIn, type Route } from './routes';
import css from './Shell.module.css';

function Places({ routes }: { routes: Route[] }) {
  const location = useLocation();
  const visitor = useCurrentUser() ? 'users' : 'guests';
  return placesIn(routes, 'buyer')
    .filter(({ only = visitor }) => only === visitor)
    .map(({ href, label, icon: Icon }) => (
      <Link key={href} to={href} aria-current={isAt(href, location) ? 'page' : undefined}>
        {Icon && <Icon />}
        <span>{typeof label === 'string' ? label : i18n._(label)}</span>
      </Link>
    ));
}

function BasketLink(): ReactNode {
  const { path } = useLocation();
  const count = useBasket().filter(isOpen).length;
  if (count === 0) return null;
  return (
    <Link to="/basket" aria-current={path === '/basket' ? 'page' : undefined}>
      <BasketIcon />
      <span>{t`Basket (${count})`}</span>
    </Link>
  );
}

function OfficeLink({ to, label }: { to: string; label: string }): ReactNode {
  return (
    <Link to={to} className={css.sell}>
      <SellingIcon />
      <span>{label}</span>
    </Link>
  );
}

function StaffLink({ to }: { to: string }): ReactNode {
  return useVenues()?.length ? <OfficeLink to={to} label={t`Back office`} /> : null;
}

/** It stands in the header, and on a phone at the thumb. Its last link is the way into the organiser's area. */
export function BuyerNavigation({ routes }: { routes: Route[] }) {
  const office = placesIn(routes, 'organiser')[0]?.href ?? '/';
  return (
    <nav className={css.nav} aria-label={t`Main`}>
      <Places routes={routes} />
      <BasketLink />
      {useConfig().singleVenue ? <StaffLink to={office} /> : <OfficeLink to={office} label={t`Sell`} />}
    </nav>
  );
}
