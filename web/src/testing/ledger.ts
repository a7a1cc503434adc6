// Balances and statements, for component tests.
import { screen, within } from '@testing-library/react';
import type { Statement } from '@/lib/schema';

export const no_balance = { held: 0, due: 0, paid: 0, debt: 0 };

export function statementOf(month: string, over: Partial<Statement> = {}): Statement {
  return { month, count: 0, sales: 0, fees: 0, refunds: 0, disputes: 0, owed: 0, covered: 0, net: 0, paid: 0, closing: no_balance, ...over };
}

/** The texts of a table, row by row. */
export function cellsOf(name: string): string[][] {
  const rows = within(screen.getByRole('region', { name })).getAllByRole('row');
  return rows.map((row) => [...row.children].map(({ textContent }) => textContent));
}
