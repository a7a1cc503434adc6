// Benchmark: many buyers pay at once against a stand-in with Stripe's default rate limits.
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { SellerTotals } from '../../src/lib/schema.ts';
import { default_limits } from '../stripe/standIn.ts';
import { type Caller, Shop } from './shop.ts';

const usage = `npm run bench:payments -- [--buyers 3000] [--nodes 1] [--rate 25] [--latency 300] [--webhooks] [--challenges] [--kill]
  --rate        Stripe's limit of calls a second with a test key; a payment takes two
  --latency     of each call to the stand-in, in milliseconds
  --webhooks    also deliver payment_intent.succeeded
  --challenges  every card needs 3-D Secure, which its buyer passes after two seconds
  --kill        kill and restart one node every 20 seconds`;

const flag = { type: 'boolean', default: false } as const;
const { values: options } = parseArgs({
  options: {
    buyers: { type: 'string', default: '3000' },
    nodes: { type: 'string', default: '1' },
    rate: { type: 'string', default: String(default_limits.endpoint) },
    latency: { type: 'string', default: '300' },
    webhooks: flag,
    challenges: flag,
    kill: flag,
    help: flag,
  },
});
const [buyers, nodes, rate, latency_ms] = [Number(options.buyers), Number(options.nodes), Number(options.rate), Number(options.latency)];

const setup_workers = 16;
const arrivals_per_second = 300;
const first_buyers = Math.min(500, buyers);
const challenge_ms = 2_000;
const kill_every_ms = 20_000;
const stall_ms_max = 120_000;

interface Held {
  buyer: Caller;
  orderId: string;
}

async function placeOrders(shop: Shop, seller: Caller): Promise<Held[]> {
  const orders: Held[] = [];
  let next = 0;
  const work = async (): Promise<void> => {
    while (next++ < buyers) {
      const buyer = await shop.person();
      const ticket = await seller.ok('POST', '/api/tickets', { title: 'Rush', price: 20 });
      orders.push({ buyer, orderId: (await buyer.ok('POST', '/api/orders', { ticketId: ticket.id })).id });
    }
  };
  await Promise.all(Array.from({ length: setup_workers }, work));
  return orders;
}

// As in the page, a buyer repeats the request only until the order shows that the payment has begun.
async function pay(shop: Shop, { buyer, orderId }: Held, index: number): Promise<void> {
  const body = { orderId, paymentMethod: options.challenges ? 'pm_card_threeDSecure2Required' : 'pm_card_visa' };
  const headers = { 'Idempotency-Key': orderId, 'X-Forwarded-For': `10.${index >> 16}.${(index >> 8) & 255}.${index & 255}` };
  await sleep((1000 * index) / arrivals_per_second);
  for (let node = index; ; ++node, await sleep(1000)) {
    const caller = buyer.at(shop.node(node));
    const answer = await caller.call('POST', '/api/payments', body, headers).catch(() => null);
    if (answer && answer.status < 300) return;
    if (answer && answer.status < 500) throw new Error(`order ${orderId}: ${answer.status} ${JSON.stringify(answer.body)}`);
    const order = await caller.ok<{ status: string }>('GET', `/api/orders/${orderId}`).catch(() => null);
    if (order && order.status !== 'created') return;
  }
}

/** Plays the cardholders, and records when Stripe captures each order. */
function watchCaptures({ stripe: { ledger, webhooks } }: Shop): Map<string, number> {
  const captured = new Map<string, number>();
  ledger.onEvent = (event) => {
    const intent = ledger.intents.get((event.data.object as { id: string }).id);
    if (intent?.status === 'requires_action') setTimeout(() => ledger.answerChallenge(intent.client_secret, true), challenge_ms);
    if (intent?.status !== 'succeeded') return;
    captured.set(intent.metadata.order ?? '', performance.now());
    void webhooks.deliver(event);
  };
  return captured;
}

async function untilAll(what: string, count: () => number | Promise<number>): Promise<void> {
  for (let last = 0, since = Date.now(); last < buyers; await sleep(2000)) {
    const now = await count();
    if (now > last) [last, since] = [now, Date.now()];
    if (Date.now() - since > stall_ms_max) throw new Error(`stalled with ${last} of ${buyers} ${what}`);
    process.stderr.write(`\r${last} of ${buyers} ${what} `);
  }
  process.stderr.write('\n');
}

async function killInTurn(shop: Shop, isDone: () => boolean): Promise<void> {
  for (let index = 0; options.kill; ++index) {
    await sleep(kill_every_ms);
    if (isDone()) return;
    await shop.node(index).kill();
    await shop.resume(shop.node(index));
  }
}

async function measure(shop: Shop): Promise<boolean> {
  const seller = await shop.person();
  const orders = await placeOrders(shop, seller);
  const captured = watchCaptures(shop);
  const start = performance.now();
  await Promise.all([...orders.map((order, index) => pay(shop, order, index)), untilAll('captured', () => captured.size), killInTurn(shop, () => captured.size >= buyers)]);
  await untilAll('complete', async () => (await seller.ok<SellerTotals>('GET', '/api/seller/totals')).test.count);

  const seconds = (some: Held[]): number => (some.reduce((last, { orderId }) => Math.max(last, captured.get(orderId) ?? Infinity), 0) - start) / 1000;
  const percent = (share: number): string => `${(100 * share).toFixed(1)}%`;
  const { calls, ledger } = shop.stripe;
  const half = [...captured.values()].slice(buyers >> 1); // after the arrivals
  const throttled = calls.filter(({ status }) => status === 429).length;
  console.log(`${buyers} buyers, ${nodes} node(s), ${latency_ms} ms a call, ${rate} calls/s`);
  console.log(`calls answered 429:  ${percent(throttled / calls.length)} (${throttled} of ${calls.length}; target: under 2%)`);
  console.log(`allowed rate used:   ${percent((2 * buyers) / seconds(orders) / rate)} (target: at least 90%)`);
  console.log(`  in the last half:  ${percent((2 * (half.length - 1)) / ((Number(half.at(-1)) - Number(half[0])) / 1000) / rate)}`);
  console.log(`first ${first_buyers} buyers:    ${seconds(orders.slice(0, first_buyers)).toFixed(1)} s`);
  console.log(`all buyers:          ${seconds(orders).toFixed(1)} s`);
  const { exitCode, output, progress } = await shop.reconcile();
  console.log(output || progress);
  return exitCode === 0 && ledger.kept() === buyers * 2000;
}

if (options.help || ![buyers - 1, nodes - 1, rate - 1, latency_ms].every((value) => Number.isInteger(value) && value >= 0)) {
  console.log(usage);
  process.exit(options.help ? 0 : 2);
}
const settings = {
  'payments.calls_per_second': rate,
  'server.trusted_proxies': '127.0.0.1', // each buyer has an address of their own
  'cluster.spread_leads_at': 0, // every node leads shards, so all of them call Stripe
};
// Plain HTTP: the stand-in shares a thread with the buyers, and handshakes would delay both.
const stripe = { limits: { endpoint: rate, account: rate }, latency_ms, tls: undefined };
const shop = await Shop.open({ nodes, settings, webhooks: options.webhooks ? 'sent' : 'off', stripe });
process.exit((await measure(shop).finally(() => shop.close())) ? 0 : 1);
