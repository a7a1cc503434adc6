// The operator's page: a token at the door, then charts, routes, every figure, and the event feed.
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { Notice } from '@/components/Notice';
import { Panel } from '@/components/Page';
import { formatCount, language } from '@/lib/format';
import type { Stats } from '@/lib/schema';
import { readStored, removeStored, writeStored } from '@/lib/storage';
import { operatorTexts } from '@/lib/operatorTexts';
import { texts } from '@/lib/texts';
import { DeadLetters } from './DeadLetters';
import { EventFeed } from './EventFeed';
import { Nodes } from './Nodes';
import { type Chart, chartsOf, nodeOf, nodesOf, type Sample } from './samples';
import { Sparkline } from './Sparkline';
import { Table } from './Table';
import { Worries } from './Worries';
import css from './operator.module.css';
import { useStats } from './useStats';

const stored = 'usher:operator-token';

/** `notices` stand above the charts, and `tools` below the event feed. */
export function ControlRoom({ notices, tools }: Record<'notices' | 'tools', (token: string) => ReactNode>) {
  const [token, setToken] = useState(() => readStored<string>('session', stored));
  const enter = (value: string) => {
    writeStored('session', stored, value);
    setToken(value);
  };
  const leave = () => {
    removeStored('session', stored);
    setToken(null);
  };
  return token === null ? <Door onEnter={enter} /> : <Board key={token} token={token} notices={notices(token)} tools={tools(token)} onLeave={leave} />;
}

function Door({ onEnter }: { onEnter: (token: string) => void }) {
  const [text, setText] = useState('');
  return (
    <div className={css.door}>
      <Panel>
        <Form label={operatorTexts.title} error={null} onSubmit={() => text.trim() && onEnter(text.trim())}>
          <Field
            label={operatorTexts.token}
            hint={operatorTexts.tokenHint}
            type="password"
            name="operator-token"
            autoComplete="off"
            value={text}
            onChange={(event) => setText(event.target.value)}
          />
          <Button look="primary" type="submit" wide>
            {operatorTexts.open}
          </Button>
        </Form>
      </Panel>
    </div>
  );
}

function Board({ token, notices, tools, onLeave }: { token: string; notices: ReactNode; tools: ReactNode; onLeave: () => void }) {
  const { state, samples: ofAll } = useStats(token);
  const [wanted, setWanted] = useState(0);
  const nodes = nodesOf(ofAll);
  const node = nodes.includes(wanted) ? wanted : nodes[0];
  const samples = ofAll.filter((sample) => nodeOf(sample) === node);
  if (state === 'refused') {
    return (
      <Notice tone="bad" actions={<Button onClick={onLeave}>{texts.errors.tryAgain}</Button>}>
        {operatorTexts.wrong}
      </Notice>
    );
  }
  const latest = samples.at(-1);
  return (
    <div className={css.board}>
      {state === 'away' && <Notice tone="wait">{operatorTexts.away}</Notice>}
      {nodes.length > 1 && <NodeChoice nodes={nodes} shown={node} onChoose={setWanted} />}
      {latest && <Worries stats={latest.stats} now_ms={latest.at_ms} />}
      {latest && notices}
      <ul className={css.charts}>
        {chartsOf(samples).map((chart) => (
          <ChartCard key={chart.name} chart={chart} />
        ))}
      </ul>
      <Nodes token={token} shown={node} />
      <EventFeed token={token} />
      {latest && tools}
      {latest && <Subscriptions stats={latest.stats} />}
      {latest?.stats.figures
        .filter(({ name, value }) => name === 'usher_subscription_letters' && (value ?? 0) > 0)
        .map(({ labels: { service = '', subscription = '' }, value }) => (
          <DeadLetters key={`${service}/${subscription}`} token={token} service={service} name={subscription} count={value ?? 0} />
        ))}
      {latest && <Routes latest={latest} before={samples.at(-2) ?? latest} />}
      {latest && <AllFigures stats={latest.stats} />}
      <div>
        <Button onClick={onLeave}>{operatorTexts.leave}</Button>
      </div>
    </div>
  );
}

function NodeChoice(props: { nodes: number[]; shown: number | undefined; onChoose: (node: number) => void }) {
  return (
    <fieldset className={css.subjects}>
      <legend className="visually-hidden">{operatorTexts.nodes.choice}</legend>
      {props.nodes.map((node) => (
        <label key={node}>
          <input type="radio" name="node" checked={node === props.shown} onChange={() => props.onChoose(node)} />
          <span>{operatorTexts.nodes.name(node)}</span>
        </label>
      ))}
    </fieldset>
  );
}

function shown(value: number, digits: number): string {
  if (value >= 10_000) return value.toLocaleString(language, { notation: 'compact', maximumFractionDigits: 1 });
  return value.toLocaleString(language, { minimumFractionDigits: digits, maximumFractionDigits: digits });
}

const milliseconds = (ms: number) => operatorTexts.ms(shown(ms, ms < 10 ? 1 : 0));

function ChartCard({ chart: { name, unit, digits, values } }: { chart: Chart }) {
  const now = shown(values.at(-1) ?? 0, digits);
  const [low, high] = [Math.min(...values), Math.max(...values)].map((value) => shown(value, digits));
  return (
    <li className={css.chart} aria-label={operatorTexts.chart(name, `${now} ${unit}`)}>
      <p className={css.chartName}>{name}</p>
      <p className={css.chartNow}>
        {now}
        <span>{unit}</span>
      </p>
      <Sparkline values={values} />
      <p className={css.chartRange}>{operatorTexts.lowHigh(low ?? '', high ?? '')}</p>
    </li>
  );
}

function Routes({ latest, before }: { latest: Sample; before: Sample }) {
  const seconds = (latest.at_ms - before.at_ms) / 1000;
  const earlier = new Map(before.stats.routes.map((route) => [`${route.method} ${route.route}`, route.requests]));
  const used = latest.stats.routes.filter((route) => route.requests > 0);
  return (
    <Table title={operatorTexts.routes} head={Object.values(operatorTexts.route)}>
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

// One row for each, of the figures that have its name.
function Subscriptions({ stats }: { stats: Stats }) {
  const columns = Object.keys(operatorTexts.subscription.figures);
  const rows = new Map<string, Record<string, number | null>>();
  for (const { name, labels, value } of stats.figures) {
    const column = name.replace('usher_subscription_', '');
    if (column === name || !columns.includes(column)) continue;
    const key = [labels.service, labels.subscription].filter(Boolean).join(' / ');
    rows.set(key, { ...rows.get(key), [column]: value });
  }
  if (rows.size === 0) return null;
  const { title, name, figures } = operatorTexts.subscription;
  return (
    <Table title={title} head={[name, ...Object.values(figures)]}>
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

function AllFigures({ stats }: { stats: Stats }) {
  const [filter, setFilter] = useState('');
  const labelled = stats.figures.map((figure) => ({
    ...figure,
    full: [figure.name, ...Object.entries(figure.labels).map(([name, value]) => `${name}=${value}`)].join(' '),
  }));
  const matching = labelled.filter(({ full, help }) => `${full} ${help}`.toLowerCase().includes(filter.toLowerCase()));
  return (
    <details className={css.section}>
      <summary>{operatorTexts.all}</summary>
      <Field label={operatorTexts.allFilter} value={filter} onChange={(event) => setFilter(event.target.value)} />
      <Table title={operatorTexts.all} head={[operatorTexts.figure, operatorTexts.meaning, operatorTexts.value]}>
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
