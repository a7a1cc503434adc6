// The event feed, its subscriptions and their dead letters.
import { formatCount } from '@/lib/format';
import type { Stats } from '@/lib/schema';
import { DeadLetters } from './DeadLetters';
import { EventFeed } from './EventFeed';
import { Table } from './Table';

const figure_names = { unsettled: 'Pending', behind: 'Behind', oldest_seconds: 'Oldest, s', letters: 'Dead letters' };

export function Events({ token, stats }: { token: string; stats: Stats }) {
  return (
    <>
      <EventFeed token={token} />
      <Subscriptions stats={stats} />
      {stats.figures
        .filter(({ name, value }) => name === 'usher_subscription_letters' && (value ?? 0) > 0)
        .map(({ labels: { service = '', subscription = '' }, value }) => (
          <DeadLetters key={`${service}/${subscription}`} token={token} service={service} name={subscription} count={value ?? 0} />
        ))}
    </>
  );
}

// One row for each, of the figures that have its name.
function Subscriptions({ stats }: { stats: Stats }) {
  const columns = Object.keys(figure_names);
  const rows = new Map<string, Record<string, number | null>>();
  for (const { name, labels, value } of stats.figures) {
    const column = name.replace('usher_subscription_', '');
    if (column === name || !columns.includes(column)) continue;
    const key = [labels.service, labels.subscription].filter(Boolean).join(' / ');
    rows.set(key, { ...rows.get(key), [column]: value });
  }
  if (rows.size === 0) return null;
  return (
    <Table title="Subscriptions" head={['Service / name', ...Object.values(figure_names)]}>
      {[...rows].map(([key, row]) => (
        <tr key={key}>
          <th scope="row">{key}</th>
          {columns.map((column) => (
            <td key={column} data-bad={column === 'letters' && (row[column] ?? 0) > 0}>
              {formatCount(Math.round(row[column] ?? 0))}
            </td>
          ))}
        </tr>
      ))}
    </Table>
  );
}
