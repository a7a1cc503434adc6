// The organisation's sales on each of the last days.
import { plural, t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { BarChart } from '@/components/BarChart';
import { Loading } from '@/components/Loading';
import { Section } from '@/components/Page';
import { money } from '@/lib/format';
import { keys } from '@/lib/keys';
import { type Schemas, useOwn } from '@/lib/office';
import { useCurrency } from '@/lib/session';
import { dayText } from '@/lib/zones';

type Day = Schemas['DailySales'];

const poll_ms = 30_000;

export function RecentSales(): ReactNode {
  const currency = useCurrency();
  const query = useOwn<Day[]>(keys.orders, '/api/seller/daily-sales', () => poll_ms);
  const days = query.data ?? [];
  const [first, today] = [days[0], days.at(-1)];
  const sumOf = (some: Day[]): string => {
    const count = some.reduce((sum, { tickets }) => sum + tickets, 0);
    const amount = money(
      some.reduce((sum, { takings }) => sum + takings, 0),
      currency,
    );
    return t`${plural(count, { one: '# ticket', other: '# tickets' })} for ${amount}`;
  };
  return (
    <Section title={t`Sales`}>
      {first && today ? (
        <BarChart
          caption={t`Today: ${{ today: sumOf([today]) }}. In the last ${{ days: days.length }} days: ${{ all: sumOf(days) }}.`}
          bars={days.map((day) => ({
            value: day.tickets,
            text: `${dayText(day.date)}: ${sumOf([day])}`,
          }))}
          axis={[dayText(first.date), dayText(today.date)]}
        />
      ) : (
        <Loading query={query} />
      )}
    </Section>
  );
}
