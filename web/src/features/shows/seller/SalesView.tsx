// What a show has sold: totals, a chart, categories and the export.
import { plural, t } from '@lingui/core/macro';
import { useQuery } from '@tanstack/react-query';
import { BarChart } from '@/components/BarChart';
import { LoadFailure, Section, TicketSkeletons } from '@/components/Page';
import { send } from '@/lib/api';
import { durationText, formatCount, formatDateTime, money } from '@/lib/format';
import { Link } from '@/lib/router';
import { useCurrency } from '@/lib/session';
import { type Show, showKey, type ShowSales } from '../api';
import css from '../shows.module.css';
import { CategoryName } from './PriceList';

const countNames = () => ({ sold: t`Sold`, held: t`In unpaid orders`, available: t`Available`, checkedIn: t`Checked in`, waiting: t`Waiting list` });

const refresh_ms = 10_000;
const bars_min = 20;
const minute_ms = 60_000;
const columns = ['sold', 'held', 'available'] as const;

export function SalesView({ show }: { show: Show }) {
  const currency = useCurrency();
  const { data: sales, failureReason, refetch } = useQuery({
    queryKey: showKey(show.id, 'sales'),
    queryFn: async ({ signal }) => (await send<ShowSales>('GET', `/api/shows/${show.id}/sales`, { signal, own: true })).data,
    refetchInterval: refresh_ms,
    staleTime: 0,
  });
  if (!sales) return failureReason ? <LoadFailure error={failureReason} retry={() => void refetch()} /> : <TicketSkeletons count={1} />;
  const figures = [[t`Takings`, money(sales.takings, currency)], ...([...columns, 'checkedIn', 'waiting'] as const).map((name) => [countNames()[name], formatCount(sales[name])])];
  // Where numbers have a decimal comma, spreadsheets expect semicolons. They follow the system, not the page.
  const separator = (0.5).toLocaleString().includes(',') ? 'semicolon' : 'comma';
  const links = (
    <div className={css.row}>
      <Link to={`/office/orders?show=${show.id}`}>{t`Orders and refunds`}</Link>
      <a href={`/api/shows/${show.id}/sales.csv?separator=${separator}`} download>
        {t`Export CSV`}
      </a>
      {sales.extras && <a href={`/api/shows/${show.id}/extras.csv?separator=${separator}`} download>{t`Export extras`}</a>}
    </div>
  );
  return (
    <Section title={t`Sales`} beside={links}>
      <dl className={css.figures}>
        {figures.map(([name, value]) => (
          <div key={name}>
            <dt className={css.small}>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <Chart {...byMinuteAtLeast(sales)} />
      <table className={css.table}>
        <thead>
          <tr>
            {[t`Category`, ...columns.map((name) => countNames()[name])].map((title) => (
              <th key={title} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {[...sales.categories, ...(sales.extras ?? [])].map((category) => (
            <tr key={category.name}>
              <th scope="row">
                <CategoryName name={category.name} hidden={show.categories.find(({ name }) => name === category.name)?.hidden} />
              </th>
              {columns.map((name) => (
                <td key={name}>{name === 'available' && show.extras?.some((each) => each.donation && each.name === category.name) ? '' : formatCount(category[name])}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </Section>
  );
}

// Sales that span little time come in buckets of seconds, but the chart's times have only minutes.
function byMinuteAtLeast(sales: ShowSales): ShowSales {
  if (sales.intervalMs >= minute_ms) return sales;
  const minutes = new Map<number, ShowSales['timeline'][number]>();
  for (const { from, tickets, takings } of sales.timeline) {
    const minute = Math.floor(Date.parse(from) / minute_ms);
    const sum = minutes.get(minute) ?? { from: new Date(minute * minute_ms).toISOString(), tickets: 0, takings: 0 };
    minutes.set(minute, { ...sum, tickets: sum.tickets + tickets, takings: sum.takings + takings });
  }
  return { ...sales, intervalMs: minute_ms, timeline: [...minutes.values()] };
}

function Chart({ timeline, intervalMs }: ShowSales) {
  const currency = useCurrency();
  const peak = Math.max(0, ...timeline.map(({ tickets }) => tickets));
  if (!timeline[0] || peak === 0) return <p className="soft">{t`No tickets are sold at present.`}</p>;
  const padding = Math.max(0, bars_min - timeline.length);
  const start = Date.parse(timeline[0].from);
  const timeOf = (bar: number) => formatDateTime(new Date(start + bar * intervalMs));
  const bars = [...Array.from({ length: padding }, () => ({ tickets: 0, takings: 0 })), ...timeline].map(({ tickets, takings }, i) => ({
    value: tickets,
    text: `${timeOf(i - padding)}: ${plural({ count: tickets }, { one: '# ticket', other: '# tickets' })}, ${money(takings, currency)}`,
  }));
  const caption = intervalMs === minute_ms ? t`Tickets sold per minute. Peak: ${{ peak: formatCount(peak) }}.` : t`Tickets sold. Each bar is ${{ interval: durationText(intervalMs) }}. Peak: ${{ peak: formatCount(peak) }}.`;
  return <BarChart caption={caption} bars={bars} axis={[timeOf(-padding), timeOf(timeline.length)]} />;
}
