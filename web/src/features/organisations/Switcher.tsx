// Chooses the organisation that the user works for. Somebody who has only their own does not see it.
import { t } from '@lingui/core/macro';
import { useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { namesResource, useOrganisations, useVenues } from '@/lib/organisations';
import { navigate, useLocation } from '@/lib/router';
import { chooseSeller, useSeller } from '@/lib/seller';
import { useCurrentUser } from '@/lib/session';
import css from './organisations.module.css';

export function Switcher(): ReactNode {
  const client = useQueryClient();
  const user = useCurrentUser();
  const seller = useSeller();
  const { path } = useLocation();
  const venues = useVenues();
  const { data } = useOrganisations();
  const listed = venues ?? data ?? [];
  const all = listed.some(({ id }) => id === seller.id) ? listed : [...listed, seller];
  if (!user || all.every(({ id }) => id === user.id) || (venues && venues.length < 2)) return null;
  const choose = (id: string): void => {
    // A page about one show or ticket, and whatever the query names, belong to the former organisation.
    navigate(namesResource(path) ? '/office' : path);
    chooseSeller(client, user.id, all.find((each) => each.id === id) ?? seller);
  };
  return (
    <select className={css.switcher} aria-label={t`Working for`} value={seller.id} onChange={(event) => choose(event.target.value)}>
      {all.map(({ id, name }) => (
        <option key={id} value={id}>
          {name || t`Myself`}
        </option>
      ))}
    </select>
  );
}
