// The tabs of the control room. They share one path, so that the page stays mounted and its charts keep their samples.
import type { Place } from './routes';

const labels = { orders: 'Orders', support: 'Support', money: 'Money', mail: 'Mail', identity: 'Identity', operators: 'Operators', events: 'Events', engine: 'Engine' };

export type OperatorTab = keyof typeof labels;

export function tabIn(search: URLSearchParams): OperatorTab {
  const tab = search.get('tab') ?? '';
  return Object.hasOwn(labels, tab) ? (tab as OperatorTab) : 'support';
}

export const operator_places: Place[] = Object.entries(labels).map(([tab, label], rank) => ({
  rank,
  label,
  group: tab === 'events' || tab === 'engine' ? 'System' : 'Shop',
  to: () => (tab === 'support' ? '/operator' : `/operator?tab=${tab}`),
}));
