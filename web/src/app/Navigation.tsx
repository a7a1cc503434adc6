// The navigation of each area, and the ways between them.
import { i18n } from '@lingui/core';
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Link, useLocation } from '@/lib/router';
import { useSeller } from '@/lib/seller';
import { useCurrentUser } from '@/lib/session';
import { SellingIcon } from './Icons';
import { type Area, placesIn, type Route } from './routes';
import css from './Shell.module.css';

function Places({ routes, area }: { routes: Route[]; area: Area }) {
  const { path, search } = useLocation();
  const visitor = useCurrentUser() ? 'users' : 'guests';
  const { may } = useSeller();
  const isCurrent = (href: string): boolean => {
    const { pathname, searchParams } = new URL(href, window.location.origin);
    return pathname === path && searchParams.get('tab') === search.get('tab');
  };
  return placesIn(routes, area)
    .filter(({ only = visitor, needs }) => only === visitor && (!needs || may(needs)))
    .map(({ href, label, icon: Icon }) => (
      <Link key={href} to={href} aria-current={isCurrent(href) ? 'page' : undefined}>
        {Icon && <Icon />}
        <span>{typeof label === 'string' ? label : i18n._(label)}</span>
      </Link>
    ));
}

/** It stands in the header, and on a phone at the thumb. Its last link is the way into the organiser's area. */
export function BuyerNavigation({ routes }: { routes: Route[] }) {
  return (
    <nav className={css.nav} aria-label={t`Main`}>
      <Places routes={routes} area="buyer" />
      <Link to={placesIn(routes, 'organiser')[0]?.href ?? '/'} className={css.sell}>
        <SellingIcon />
        <span>{t`Sell`}</span>
      </Link>
    </nav>
  );
}

interface AreaBarProps {
  routes: Route[];
  area: Area;
  name: string;
  /** Stands beside the area's name. It is the place for a control that chooses whom the user works for. */
  switcher?: ReactNode;
}

/** The second line of the header in the organiser's and the operator's area. */
export function AreaBar({ routes, area, name, switcher }: AreaBarProps) {
  return (
    <div className={`${css.inner} ${css.area}`}>
      <div className={css.areaName}>
        <strong>{name}</strong>
        {switcher}
      </div>
      <nav className={css.tabs} aria-label={name}>
        <Places routes={routes} area={area} />
      </nav>
      <Link to="/">{t`Back to the shop`}</Link>
    </div>
  );
}
