// The sidebar of the organiser's and the operator's area. Where there is no room, it is a menu.
import { i18n } from '@lingui/core';
import { t } from '@lingui/core/macro';
import { Fragment, type ReactNode, useId, useState } from 'react';
import { Button } from '@/components/Button';
import sidebar from '@/components/Sidebar.module.css';
import { useVenues } from '@/lib/organisations';
import { Link, useLocation } from '@/lib/router';
import { useSeller } from '@/lib/seller';
import css from './AreaNavigation.module.css';
import { type Area, isAt, type Label, placesIn, type Route } from './routes';

interface Props {
  routes: Route[];
  area: Area;
  /** The place for a control that chooses whom the user works for. */
  switcher?: ReactNode;
}

const textOf = (label: Label): string => (typeof label === 'string' ? label : i18n._(label));

export function AreaNavigation({ routes, area, switcher }: Props): ReactNode {
  const location = useLocation();
  const { may } = useSeller();
  const id = useId();
  const name = area === 'operator' ? 'Operator' : t`Organiser`;
  const [isOpen, setOpen] = useState(false);
  const isMenu = location.path.endsWith('/manage'); // such a page has its own sidebar
  const close = (): void => setOpen(false);
  const isStranger = useVenues()?.length === 0 && area === 'organiser';
  const places = isStranger
    ? []
    : placesIn(routes, area).filter(({ needs }) => !needs || may(needs));
  return (
    <nav className={css.area} aria-label={name} data-open={isOpen} data-menu={isMenu}>
      <div className={css.head}>
        <Button
          className={css.menu}
          aria-expanded={isOpen}
          aria-controls={id}
          onClick={() => setOpen(!isOpen)}
        >{t`Menu`}</Button>
        <strong>{name}</strong>
        {switcher}
      </div>
      <div id={id} className={`${sidebar.links} ${css.places}`}>
        {places.map(({ href, label, group }, index) => (
          <Fragment key={href}>
            {group && group !== places[index - 1]?.group && (
              <p className={sidebar.group}>{textOf(group)}</p>
            )}
            <Link
              to={href}
              aria-current={isAt(href, location) ? 'page' : undefined}
              onClick={close}
            >
              {textOf(label)}
            </Link>
          </Fragment>
        ))}
        <Link to="/" className={css.back}>{t`Back to the shop`}</Link>
      </div>
    </nav>
  );
}
