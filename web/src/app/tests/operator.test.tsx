import { screen, waitFor, within } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import type { Stats } from '@/lib/schema';
import { config, FakeServer } from '@/testing/fakeServer';
import { openPage } from '@/testing/openPage';

const token = 'open sesame';
const letter = { id: '7-12', subject: 'ticket:created', data: { title: 'Opera' }, deliveries: 10, at: '2026-01-01T00:00:00.000Z' };

type Gauges = Record<string, number>;

function controlRoom(told: string[] = [], cluster?: object, gauges: Gauges = {}) {
  const server = new FakeServer();
  let second = 0;
  const answer = (input: string, init?: RequestInit) => {
    const allowed = new Headers(init?.headers).get('Authorization') === `Bearer ${token}`;
    if (!allowed) return Response.json({ errors: [{ message: 'Not authorized' }] }, { status: 401 });
    if (input.startsWith('/api/events')) {
      const headers = { 'Content-Type': 'text/event-stream' };
      if (input.includes('after=')) return new Response(new ReadableStream(), { headers }); // nothing new
      const body =
        'id: 7\nevent: ticket:created\ndata: {"id":"65a1f0c2b3d4e5f60718293b","title":"Opera","price":5}\n\n' +
        'id: 2fd5e6ba.AEAABAVQAAAlAFF\nevent: order:created\ndata: {"id":"65a1f0c2b3d4e5f60718293c"}\n\n';
      return new Response(body, { headers });
    }
    if (input === '/api/admin/nodes') return cluster ? Response.json(cluster) : Response.json({ errors: [{ message: 'Not Found' }] }, { status: 404 });
    if (input.startsWith('/api/subscriptions/')) {
      if (init?.method === 'GET') return Response.json([letter]);
      told.push(`${input} ${init?.body as string}`);
      return new Response(null, { status: 204 });
    }
    if (input !== '/api/admin/stats') return Response.json({ errors: [{ message: 'Not Found' }] }, { status: 404 });
    second += 1;
    const labels = { service: 'orders', subscription: 'replica' };
    const stats: Stats = {
      serverTime: new Date(second * 1000).toISOString(),
      figures: [
        { name: 'usher_active_aggregates', help: 'Active', kind: 'gauge', labels: {}, value: 12 + second },
        { name: 'usher_subscription_letters', help: 'Its dead letters', kind: 'gauge', labels, value: 1 },
        ...['2', '3'].map((node) => ({ name: 'usher_link_up', help: '', kind: 'gauge' as const, labels: { node }, value: 1 })),
        ...Object.entries(gauges).map(([name, value]) => ({ name, help: '', kind: 'gauge' as const, labels: { subscription: 'own' }, value })),
      ],
      routes: [
        { method: 'GET', route: '/api/tickets', requests: second * 50, clientErrors: 0, serverErrors: 0, meanMs: 2, p50Ms: 1, p99Ms: 5 },
      ],
    };
    return Response.json(stats);
  };
  vi.stubGlobal('fetch', (input: string, init?: RequestInit) => Promise.resolve(answer(input, init)));
  const page = openPage('/operator?tab=engine', server, { config });
  return page;
}

async function enter(text: string, told?: string[], cluster?: object, gauges?: Gauges) {
  const page = controlRoom(told, cluster, gauges);
  await page.user.type(await screen.findByLabelText('Operator token'), text);
  await page.user.click(screen.getByRole('button', { name: 'Open' }));
  return page;
}

async function enterEvents(told?: string[], gauges?: Gauges) {
  const page = await enter(token, told, undefined, gauges);
  await page.user.click(screen.getByRole('link', { name: 'Events' }));
  return page;
}

test('a wrong token stays outside', async () => {
  await enter('guess');
  expect(await screen.findByText(/^The node does not accept this token/)).toBeInTheDocument();
});

test('a proxy’s refusal is not blamed on the token', async () => {
  const { user } = controlRoom();
  await user.type(await screen.findByLabelText('Operator token'), token);
  vi.stubGlobal('fetch', () => Promise.resolve(new Response('<h1>403 Forbidden</h1>', { status: 403 })));
  await user.click(screen.getByRole('button', { name: 'Open' }));
  expect(await screen.findByText(/^A proxy in front of the shop refuses/)).toBeInTheDocument();
});

test('charts show what happens per second, from running totals', async () => {
  const { user } = await enter(token);
  expect(await screen.findByRole('listitem', { name: /^Requests: 50 \/s now/ })).toBeInTheDocument();
  expect(screen.getByRole('listitem', { name: /^Active actors: 1\d/ })).toBeInTheDocument();
  expect(sessionStorage.getItem('usher:operator-token')).toBe(JSON.stringify(token));

  // Another tab has no charts, and they are back at once, because their samples were kept.
  await user.click(screen.getByRole('link', { name: 'Support' }));
  expect(screen.queryByRole('listitem', { name: /^Requests/ })).not.toBeInTheDocument();
  await user.click(screen.getByRole('link', { name: 'Engine' }));
  screen.getByRole('listitem', { name: /^Requests/ });
});

test('the feed shows every event and can be filtered', async () => {
  const { user } = await enterEvents();
  expect(await screen.findByText(/title Opera/)).toBeInTheDocument();
  await user.click(screen.getByRole('checkbox', { name: 'ticket:created' }));
  expect(screen.queryByText(/title Opera/)).not.toBeInTheDocument();
  expect(screen.getAllByText('order:created').length).toBeGreaterThan(1);
  expect(screen.queryByText(/^2fd5e6ba/)).not.toBeInTheDocument(); // a cluster's: for programs
});

test('the nodes of a cluster are shown, and which of them is away', async () => {
  const node = { address: '10.0.0.1:4100', state: 'member', isConnected: true, leads: 32, votesIn: 64, behind: 0 };
  const nodes = [{ ...node, node: 1 }, { ...node, node: 2, isConnected: false, leads: 0, behind: 1_204 }];
  await enter(token, [], { node: 1, shards: 64, shardsWithoutLeader: 32, nodes });
  const table = within(await screen.findByRole('region', { name: 'Nodes' }));
  expect(table.getByRole('row', { name: '1 (this one) 10.0.0.1:4100 Up 32 of 64 64 of 64 0' })).toBeInTheDocument();
  expect(table.getByRole('row', { name: /^2 .* Not connected 0 of 64 .* 1,204$/ })).toBeInTheDocument();
  expect(screen.getByText(/^32 shards have no leader/)).toBeInTheDocument();
});

test('placement groups shards by their replicas and shows which need attention', async () => {
  const healthy = { leader: 1, target: [1, 2, 3], voters: [1, 2, 3], learners: [], isMoving: false, isUnderReplicated: false };
  const moving = { ...healthy, target: [1, 2, 4], learners: [4], isMoving: true };
  const placement = [healthy, healthy, moving, healthy, { ...healthy, isUnderReplicated: true }].map((each, shard) => ({ ...each, shard }));
  await enter(token, [], { node: 1, shards: 5, shardsWithoutLeader: 0, nodes: [], replicas: 3, shardsMoving: 1, shardsUnderReplicated: 1, placement });
  const table = within(await screen.findByRole('region', { name: 'Placement' }));
  expect(table.getByRole('row', { name: '0–1, 3 Healthy 1, 2, 3 None 1, 2, 3' })).toBeInTheDocument();
  expect(table.getByRole('row', { name: '2 Moving 1, 2, 3 4 1, 2, 4' })).toBeInTheDocument();
  expect(table.getByRole('row', { name: /^4 Under-replicated/ })).toBeInTheDocument();
  expect(screen.getByText(/^Under-replicated shards: 1/)).toBeInTheDocument();
  expect(screen.getByText('Shards moving between nodes: 1')).toBeInTheDocument();
});

test('elections are counted while one watches', async () => {
  const cluster = { node: 1, shards: 3, shardsWithoutLeader: 0, nodes: [], leaders: [1, 1, 2] };
  await enter(token, [], cluster);
  expect(await screen.findByText(/^Leaders elected .*: 0$/)).toBeInTheDocument();
  cluster.leaders = [2, 3, 2];
  expect(await screen.findByText(/^Leaders elected .*: 2$/, {}, { timeout: 5_000 })).toBeInTheDocument();
});

test('zones are shown, who has no vote, and which zone must not be lost', async () => {
  const learner = { node: 4, address: '10.0.0.4:4100', zone: 'west', state: 'learner', isConnected: true, leads: 0, votesIn: 0, behind: 0 };
  await enter(token, [], { node: 1, shards: 64, shardsWithoutLeader: 0, nodes: [learner], vitalZones: ['east'] });
  const table = within(await screen.findByRole('region', { name: 'Nodes' }));
  expect(table.getByRole('row', { name: /^4 10.0.0.4:4100 in west Up, non-voting/ })).toBeInTheDocument();
  expect(screen.getByText('Quorum is lost if zone east fails.')).toBeInTheDocument();
});

test('a dead letter is sent again, and dismissed', async () => {
  const told: string[] = [];
  const { user } = await enterEvents(told);
  const letters = within(await screen.findByRole('region', { name: 'Dead letters of orders / replica' }));
  expect(await letters.findByText('Delivery failed 10 times')).toBeInTheDocument();
  await user.click(letters.getByRole('button', { name: 'Send again' }));
  expect(await letters.findByRole('button', { name: 'Sent again' })).toBeDisabled();
  await user.click(letters.getByRole('button', { name: 'Dismiss' }));
  expect(told).toHaveLength(1);
  await user.click(letters.getByRole('button', { name: 'Yes, dismiss it' }));
  expect(letters.queryByText('Delivery failed 10 times')).not.toBeInTheDocument();
  const path = '/api/subscriptions/replica/letters';
  expect(told).toEqual([
    `${path}/resend?service=orders {"event":"7-12"}`,
    `${path}/settle?service=orders {"event":"7-12"}`,
  ]);
});

test("a dead letter of the operator's own subscription is of no service", async () => {
  const told: string[] = [];
  const { user } = await enterEvents(told, { usher_subscription_letters: 1 });
  const letters = within(await screen.findByRole('region', { name: 'Dead letters of own' }));
  for (const name of ['Dismiss', 'Yes, dismiss it']) await user.click(await letters.findByRole('button', { name }));
  expect(told).toEqual(['/api/subscriptions/own/letters/settle {"event":"7-12"}']);
});

test.each([
  ['usher_vital_nodes', 2, 0, /^Quorum is at risk/],
  ['usher_records_unlike_total', 1, 0, /records that differ/],
  ['usher_shards_led_for_others', 21, 0, /preferred leader is another node: 21$/],
  ['usher_clock_ahead_seconds', -90, 4, /is 90 s behind the others/],
  ['usher_certificate_ends_seconds', 7200, 8 * 86_400, /certificate expires within 2 h/],
])('%s of %d is said in words, and not of %d', async (name, worrying, fine, words) => {
  const gauges = { [name]: worrying };
  await enter(token, [], undefined, gauges);
  expect(await screen.findByText(words)).toBeInTheDocument();
  gauges[name] = fine;
  await waitFor(() => expect(screen.queryByText(words)).not.toBeInTheDocument(), { timeout: 5_000 });
});

test('a token that no header can hold is a wrong one', async () => {
  await enter('сезам');
  expect(await screen.findByText(/^The node does not accept this token/)).toBeInTheDocument();
});

// Totals of one node were taken from those of another: an idle shop showed errors and sawteeth.
test('behind a balancer the figures are those of one node, and another can be chosen', async () => {
  const { user } = controlRoom();
  const others = fetch;
  let second = 0;
  vi.stubGlobal('fetch', (input: string, init?: RequestInit) => {
    if (input !== '/api/admin/stats') return others(input, init);
    second += 1;
    const node = 2 - (second % 2);
    const requests = node === 1 ? 10 * second : 5_000 + 70 * second;
    const stats: Stats = {
      serverTime: new Date(second * 1000).toISOString(),
      figures: [{ name: 'usher_node', help: '', kind: 'gauge', labels: {}, value: node }],
      routes: [{ method: 'GET', route: '/api/tickets', requests, clientErrors: 0, serverErrors: 0, meanMs: 2, p50Ms: 1, p99Ms: 5 }],
    };
    return Promise.resolve(Response.json(stats));
  });
  await user.type(await screen.findByLabelText('Operator token'), `${token}{Enter}`);
  expect(await screen.findByRole('listitem', { name: /^Requests: 10 \/s now/ }, { timeout: 5_000 })).toBeInTheDocument();
  await user.click(screen.getByRole('radio', { name: 'Node 2' }));
  expect(await screen.findByRole('listitem', { name: /^Requests: 70 \/s now/ }, { timeout: 5_000 })).toBeInTheDocument();
}, 20_000);

test('a node that hangs is said to be away', async () => {
  await enter(token);
  await screen.findByRole('listitem', { name: /^Requests/ });
  const hang = (_: string, init?: RequestInit) =>
    new Promise((_resolve, reject) => init?.signal?.addEventListener('abort', () => reject(new Error('aborted'))));
  vi.stubGlobal('fetch', hang);
  expect(await screen.findByText(/^The node is not answering/, {}, { timeout: 10_000 })).toBeInTheDocument();
}, 20_000);
