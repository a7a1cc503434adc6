// Figures in the manner of Lighthouse, measured offline: weights of what is built, time to the first
// ticket on loopback (cold cache), and long tasks. Printed, not asserted: machines differ.
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fillDemo } from './support/demo';
import { add } from './support/editor';
import { withNode } from './support/house';

const tickets = 200;
const loads = 9;
const changes = 30; // of a price, under the eyes of another browser
const slow_cpu = 4; // times slower, as Lighthouse does for a phone

// The preset "Slow 4G" of Chromium's developer tools, in milliseconds for each request and bytes a second.
const slow_4g = { offline: false, latency: 562.5, downloadThroughput: 180_000, uploadThroughput: 84_375 };

const house = withNode();
const venue = withNode();

const median = (values: number[]) => values.sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;

test('weights', () => {
  const folder = 'dist/assets';
  const size = (name: string) => {
    try {
      return statSync(join(folder, name)).size;
    } catch {
      return null;
    }
  };
  const rows = readdirSync(folder)
    .filter((name) => !/\.(br|gz)$/.test(name))
    .map((name) => ({ file: name, bytes: size(name), gzip: size(`${name}.gz`), brotli: size(`${name}.br`) }));
  console.table(rows);
  expect(rows.length).toBeGreaterThan(0);
});

test('time to the first ticket, and long tasks', async () => {
  const seller = await house.person();
  for (let i = 0; i < tickets; ++i) await seller.sell(`Show number ${i}, somewhere in town`, 5 + i);
  for (const [name, rate] of [['this machine', 1], [`CPU ${slow_cpu} times slower`, slow_cpu]] as const) {
    const measured: Awaited<ReturnType<typeof load>>[] = [];
    for (let i = 0; i < loads; ++i) measured.push(await load(rate));
    const of = (pick: (one: (typeof measured)[number]) => number) => Math.round(median(measured.map(pick)));
    console.log(
      `${name}, median of ${loads} cold loads: first byte ${of((m) => m.firstByte)} ms, first paint = first ticket ` +
        `${of((m) => m.paint)} ms, largest paint ${of((m) => m.largest)} ms, ` +
        `layout shift ${Math.max(...measured.map((m) => m.shift)).toFixed(3)}, ` +
        `long tasks ${of((m) => m.longTasks)} (${of((m) => m.longest)} ms the longest), requests ${of((m) => m.requests)}`,
    );
    expect(measured.every((m) => m.ticketsAtPaint > 0)).toBe(true);
  }
});

test('from the answer to a price change until another browser has drawn it', async () => {
  const seller = await house.person();
  const ticket = await seller.sell('Watched', 1);
  const watcher = await house.visitor();
  await watcher.goto('/');
  const price = watcher.page.getByRole('article').filter({ hasText: 'Watched' }).locator('p', { hasText: '$' }).first();
  await price.waitFor();
  await watcher.page.getByText('Live', { exact: true }).waitFor();
  const delays: number[] = [];
  for (let i = 2; i < changes + 2; ++i) {
    const drawn = price.evaluate(
      (element, shown) =>
        new Promise<number>((done) => {
          const look = () => (element.textContent?.includes(shown) ? requestAnimationFrame(() => done(Date.now())) : requestAnimationFrame(look));
          look();
        }),
      `$${i}.00`,
    );
    await seller.edit(ticket.id, 'Watched', i);
    const answered = Date.now();
    delays.push((await drawn) - answered);
  }
  console.log(`live: median ${median(delays)} ms, longest ${Math.max(...delays)} ms, of ${changes} changes (one machine, one clock)`);
  expect(delays).toHaveLength(changes);
});

test('the largest paint of the demo on a phone with slow 4G', { timeout: 600_000 }, async () => {
  await fillDemo(venue.url);
  const [show] = (await (await fetch(`${venue.url}/api/shows`)).json()) as { id: string; productionId: string }[];
  for (const path of ['/', `/productions/${show?.productionId}`, `/shows/${show?.id}`]) {
    const measured: Awaited<ReturnType<typeof load>>[] = [];
    for (let i = 0; i < 3; ++i) measured.push(await load(1, path));
    console.log(`${path}: first paint ${measured.map(({ paint }) => Math.round(paint)).join(', ')} ms, largest ${measured.map(({ largest }) => Math.round(largest)).join(', ')} ms`);
    expect(measured.every(({ largest }) => largest > 0)).toBe(true);
  }
});

test('the transfer of a plan with 60,000 seats in curved rows', async () => {
  const seller = await house.person();
  const { id } = await seller.send('POST', '/api/shows', { title: 'Final', venue: 'Stadium', startsAt: '2047-06-14T19:30', timeZone: 'UTC', categories: [{ name: 'Seat', price: 5 }] });
  const seats = Array.from({ length: 60_000 }, (_, i) => {
    const [block, row, seat] = [Math.floor(i / 1500), Math.floor(i / 30) % 50, i % 30];
    const radius = 220 + 1.5 * row;
    const angle = (block * Math.PI) / 20 + (seat - 15) / radius;
    return `Block ${block + 1},${row + 1},${seat + 1},Seat,${(radius * Math.cos(angle)).toFixed(2)},${(radius * Math.sin(angle)).toFixed(2)}`;
  });
  const headers = { Cookie: `${seller.sessionCookie.name}=${seller.sessionCookie.value}`, 'Content-Type': 'text/csv' };
  const imported = await fetch(`${house.url}/api/shows/${id}/seats`, { method: 'PUT', headers, body: ['section,row,seat,category,x,y', ...seats].join('\n') });
  expect(await imported.json()).toMatchObject({ seats: 60_000 });
  const plan = await fetch(`${house.url}/api/shows/${id}/plan`, { headers: { ...headers, 'Accept-Encoding': 'gzip, deflate, br' } });
  console.log(`${plan.headers.get('Content-Length')} bytes with ${plan.headers.get('Content-Encoding')}, for ${(await plan.text()).length} bytes of JSON`);
});

/** With `slowPath`, it loads that page of the demo on a phone with slow 4G. */
async function load(rate: number, slowPath?: string) {
  const shop = slowPath ? venue : house;
  const visitor = await shop.visitor(slowPath ? { viewport: { width: 390, height: 844 } } : {});
  const devtools = await visitor.context.newCDPSession(visitor.page);
  await devtools.send('Emulation.setCPUThrottlingRate', { rate });
  if (slowPath) await devtools.send('Network.enable').then(() => devtools.send('Network.emulateNetworkConditions', slow_4g));
  await visitor.page.addInitScript(() => {
    const seen = { longTasks: [] as number[], shift: 0, largest: 0, ticketsAtPaint: 0 };
    Object.assign(window, { seen });
    const watch = (type: string, take: (entry: PerformanceEntry) => void) =>
      new PerformanceObserver((list) => list.getEntries().forEach(take)).observe({ type, buffered: true });
    watch('longtask', (entry) => seen.longTasks.push(entry.duration));
    watch('layout-shift', (entry) => (seen.shift += (entry as PerformanceEntry & { value: number }).value));
    watch('largest-contentful-paint', (entry) => (seen.largest = entry.startTime));
    watch('paint', ({ name }) => name === 'first-contentful-paint' && (seen.ticketsAtPaint = document.querySelectorAll('article').length));
  });
  await visitor.goto(slowPath ?? '/');
  await visitor.page.waitForTimeout(1_500);
  const result = await visitor.page.evaluate(() => {
    const { seen } = window as unknown as { seen: { longTasks: number[]; shift: number; largest: number; ticketsAtPaint: number } };
    const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
    return {
      ...seen,
      firstByte: navigation?.responseStart ?? 0,
      paint: performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? 0,
      longTasks: seen.longTasks.length,
      longest: Math.max(0, ...seen.longTasks),
      requests: performance.getEntriesByType('resource').length + 1,
    };
  });
  await shop.showOut();
  return result;
}

test('the frames of dragging a block among 5,000 seats', async () => {
  const [owner] = await house.signedIn('owner');
  const { page } = owner;
  await owner.goto('/halls/new');
  for (let block = 0; block < 5; ++block) await add(page, 'Block of rows', { Rows: '20', 'Seats per row': '50', Across: `${54 * (block - 2)}`, Down: '0' });
  const devtools = await owner.context.newCDPSession(page);
  await devtools.send('Performance.enable');
  const busy_ms = async () => 1_000 * ((await devtools.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration')?.value ?? NaN);
  const canvas = page.getByRole('application');
  await canvas.scrollIntoViewIfNeeded();
  const { x, y, width, height } = (await canvas.boundingBox()) ?? expect.unreachable();
  const frames: number[] = [];
  const measure = async (step: () => Promise<void>) => {
    const before = await busy_ms();
    await step();
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    return (await busy_ms()) - before;
  };
  await page.mouse.move(x + width / 2, y + height / 2);
  const lifting = await measure(() => page.mouse.down());
  for (let frame = 1; frame <= 120; ++frame) frames.push(await measure(() => page.mouse.move(x + width / 2 + frame, y + height / 2 + frame)));
  const dropping = await measure(() => page.mouse.up());
  expect(Number(await page.getByLabel('Down').inputValue())).toBeGreaterThan(10);
  console.log(`main thread, in ms: ${median(frames).toFixed(1)} for a frame (at most ${Math.max(...frames).toFixed(1)}), ${lifting.toFixed(1)} to lift, ${dropping.toFixed(1)} to drop`);
});
