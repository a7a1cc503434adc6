// The navigation model: every page belongs to one area, and may have places in that area's navigation.
import type { MessageDescriptor } from '@lingui/core';
import type { ComponentType } from 'react';
import { match } from '@/lib/router';
import type { Permission } from '@/lib/seller';
import { NotFoundPage } from './pages/NotFoundPage';

export type Area = 'buyer' | 'organiser' | 'operator';

export type Label = MessageDescriptor | string; // the operator's are plain English

export interface Place {
  rank: number; // its position in the navigation, lowest first
  label: Label;
  group?: Label; // its heading in a sidebar; the places of a group have consecutive ranks
  icon?: ComponentType; // for the buyer's bar on a phone
  only?: 'users' | 'guests';
  needs?: Permission; // in the organisation that the user works for
  to?: () => string; // if the link needs more than the route's pattern
}

/** `id` is the part of the path that the pattern calls `:id`. */
type Page = ComponentType<{ id: string }>;

export type Route = [pattern: string, area: Area, page: Page, ...places: Place[]];

export function resolve(routes: Route[], path: string): { area: Area; Page: Page; id: string } {
  for (const [pattern, area, Page] of routes) {
    const params = match(pattern, path);
    if (params) return { area, Page, id: params.id ?? '' };
  }
  return { area: 'buyer', Page: NotFoundPage, id: '' };
}

/** Whether the location is this place or a page below it. */
export function isAt(href: string, { path, search }: { path: string; search: URLSearchParams }): boolean {
  const { pathname, searchParams } = new URL(href, window.location.origin);
  const parent = path.replace(/^(\/office\/orders|\/office\/seasons|\/door|\/halls)\/.*/, '$1');
  return pathname === parent && searchParams.get('tab') === search.get('tab');
}

export function placesIn(routes: Route[], wanted: Area): (Place & { href: string })[] {
  return routes
    .flatMap(([pattern, area, , ...places]) => (area === wanted ? places.map((place) => ({ ...place, href: place.to?.() ?? pattern })) : []))
    .sort((a, b) => a.rank - b.rank);
}
