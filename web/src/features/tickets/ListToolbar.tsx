// Search and order of the list. Both live in the address, so that a list can be linked to.
import { t } from '@lingui/core/macro';
import { type ReactNode, useEffect, useState } from 'react';
import type { TicketSearch, TicketSort } from '@/lib/keys';
import css from './TicketGrid.module.css';

export const sortNames = () => ({ '-created': t`Newest first`, created: t`Oldest first`, price: t`Cheapest first`, '-price': t`Dearest first` });

const typing_pause_ms = 220;

interface Props {
  search: TicketSearch;
  onChange: (search: TicketSearch) => void;
}

export function ListToolbar({ search, onChange, children }: Props & { children: ReactNode }) {
  const [text, setText] = useState(search.q);
  const [shown, setShown] = useState(search.q);
  if (shown !== search.q) {
    // Changed from outside: "show all", or the browser's back button. Otherwise it is what was typed,
    // without the blank that the next word will follow.
    setShown(search.q);
    if (text.trim() !== search.q) setText(search.q);
  }
  useEffect(() => {
    const q = text.trim();
    if (q === search.q) return;
    const timer = setTimeout(() => onChange({ ...search, q }), typing_pause_ms);
    return () => clearTimeout(timer);
  }, [text, search, onChange]);

  return (
    <div role="search" className={css.bar}>
      <div className={css.search}>
        <svg viewBox="0 0 20 20" aria-hidden="true" focusable="false">
          <path d="M13 13l5 5M8.5 15a6.5 6.5 0 1 1 0-13 6.5 6.5 0 0 1 0 13z" fill="none" stroke="currentColor" strokeWidth="2" strokeLinecap="round" />
        </svg>
        <input
          type="search"
          dir="auto"
          value={text}
          onChange={(event) => setText(event.target.value)}
          placeholder={t`Search titles`}
          aria-label={t`Search titles`}
          maxLength={100}
          enterKeyHint="search"
        />
      </div>
      {children}
    </div>
  );
}

export function SortChoice({ search, onChange }: Props) {
  return (
    <div className={css.sorts} role="radiogroup" aria-label={t`Sort by`}>
      {(Object.keys(sortNames()) as TicketSort[]).map((sort) => (
        <label key={sort}>
          <input type="radio" name="sort" checked={search.sort === sort} onChange={() => onChange({ ...search, sort })} />
          <span>{sortNames()[sort]}</span>
        </label>
      ))}
    </div>
  );
}
