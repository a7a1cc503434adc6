// A list has one card for each production, however many of its dates the list holds.
import type { Show } from './api';

export interface Card {
  id: string; // of the production, or of a show without one
  dates: Show[];
  /** The earliest date among those that a buyer has most use for. */
  lead: Show;
}

const stages: Show['status'][] = ['on_sale', 'scheduled', 'draft', 'stopped', 'ended', 'cancelled'];

const byUse = (a: Show, b: Show): number => stages.indexOf(a.status) - stages.indexOf(b.status) || Number(a.soldOut) - Number(b.soldOut) || a.startsAtUtc.localeCompare(b.startsAtUtc);

export function cardsOf(shows: Show[]): Card[] {
  const cards = new Map<string, Card>();
  for (const show of shows) {
    const id = show.productionId ?? show.id;
    const card = cards.get(id) ?? { id, dates: [], lead: show };
    card.dates.push(show);
    if (byUse(show, card.lead) < 0) card.lead = show;
    cards.set(id, card);
  }
  return [...cards.values()];
}
