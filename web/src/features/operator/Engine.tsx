// The node's load: charts, the cluster, routes and every figure.
import { useState } from 'react';
import { Field } from '@/components/Field';
import { formatCount, locale } from '@/lib/format';
import type { Stats } from '@/lib/schema';
import { Nodes } from './Nodes';
import css from './operator.module.css';
import { type Chart, chartsOf, nodeOf, type Readings, type Sample } from './samples';
import { Sparkline } from './Sparkline';
import { Table } from './Table';

export function Engine({ token, samples, latest }: Readings & { token: string }) {
  return (
    <>
      <ul className={css.charts}>
        {chartsOf(samples).map((chart) => (
          <ChartCard key={chart.name} chart={chart} />
        ))}
      </ul>
      <Nodes token={token} shown={nodeOf(latest)} />
      <Routes latest={latest} before={samples.at(-2) ?? latest} />
      <AllFigures stats={latest.stats} />
    </>
  );
}

function shown(value: number, digits: number): string {
  if (value >= 10_000) return value.toLocaleString(locale(), { notation: 'compact', maximumFractionDigits: 1 });
  return value.toLocaleString(locale(), { minimumFractionDigits: digits, maximumFractionDigits: digits });
}

const milliseconds = (ms: number) => `${shown(ms, ms < 10 ? 1 : 0)} ms`;

function ChartCard({ chart: { name, unit, digits, values } }: { chart: Chart }) {
  const now = shown(values.at(-1) ?? 0, digits);
  const [low, high] = [Math.min(...values), Math.max(...values)].map((value) => shown(value, digits));
  return (
    <li className={css.chart} aria-label={`${name}: ${now} ${unit} now`}>
      <p className={css.chartName}>{name}</p>
      <p className={css.chartNow}>
        {now}
        <span>{unit}</span>
      </p>
      <Sparkline values={values} />
      <p className={css.chartRange}>{`${low ?? ''} to ${high ?? ''}`}</p>
    </li>
  );
}

function Routes({ latest, before }: { latest: Sample; before: Sample }) {
  const seconds = (latest.at_ms - before.at_ms) / 1000;
  const earlier = new Map(before.stats.routes.map((route) => [`${route.method} ${route.route}`, route.requests]));
  const used = latest.stats.routes.filter((route) => route.requests > 0);
  return (
    <Table title="Routes" head={['Route', 'Requests', 'per s', '4xx', '5xx', 'p50', 'p99']}>
      {used.map((route) => {
        const name = `${route.method} ${route.route}`;
        const grown = route.requests - (earlier.get(name) ?? 0);
        return (
          <tr key={name}>
            <th scope="row">{name}</th>
            <td>{formatCount(route.requests)}</td>
            <td>{seconds > 0 ? shown(Math.max(0, grown) / seconds, 0) : ''}</td>
            <td>{formatCount(route.clientErrors)}</td>
            <td data-bad={route.serverErrors > 0}>{formatCount(route.serverErrors)}</td>
            <td>{milliseconds(route.p50Ms)}</td>
            <td>{milliseconds(route.p99Ms)}</td>
          </tr>
        );
      })}
    </Table>
  );
}

function AllFigures({ stats }: { stats: Stats }) {
  const [filter, setFilter] = useState('');
  const labelled = stats.figures.map((figure) => ({
    ...figure,
    full: [figure.name, ...Object.entries(figure.labels).map(([name, value]) => `${name}=${value}`)].join(' '),
  }));
  const matching = labelled.filter(({ full, help }) => `${full} ${help}`.toLowerCase().includes(filter.toLowerCase()));
  return (
    <details className={css.section}>
      <summary>All metrics</summary>
      <Field label="Filter metrics" value={filter} onChange={(event) => setFilter(event.target.value)} />
      <Table title="All metrics" head={['Metric', 'Meaning', 'Value']}>
        {matching.map((figure) => (
          <tr key={figure.full}>
            <th scope="row">{figure.full}</th>
            <td>{figure.help}</td>
            <td>{figure.value === null ? '' : formatCount(figure.value)}</td>
          </tr>
        ))}
      </Table>
    </details>
  );
}
