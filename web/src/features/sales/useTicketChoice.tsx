// Lets the user choose among several tickets of a sale.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { money, ticketNumber } from '@/lib/format';
import { useCurrency } from '@/lib/session';
import { isValid, type Item } from './refundable';
import css from './sales.module.css';

/** At first the valid ones are chosen, or all if none is valid. */
export function useTicketChoice(tickets: Item[]): { chosen: Item[]; choice: ReactNode } {
  const currency = useCurrency();
  const [ids, setIds] = useState(() =>
    (tickets.some(isValid) ? tickets.filter(isValid) : tickets).map(({ ticketId }) => ticketId),
  );
  const choice = tickets.length > 1 && (
    <div>
      {tickets.map(({ ticketId, title, price, voidReason }) => (
        <label key={ticketId} className={css.choice}>
          <input
            type="checkbox"
            checked={ids.includes(ticketId)}
            onChange={({ target }) =>
              setIds(target.checked ? [...ids, ticketId] : ids.filter((id) => id !== ticketId))
            }
          />
          <span dir="auto">
            {[title, money(price, currency), ticketNumber(ticketId), voidReason && t`voided`]
              .filter(Boolean)
              .join(' · ')}
          </span>
        </label>
      ))}
    </div>
  );
  return { chosen: tickets.filter(({ ticketId }) => ids.includes(ticketId)), choice };
}
