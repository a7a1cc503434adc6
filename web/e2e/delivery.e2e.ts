// How the node delivers the page: under a strict policy, compressed, cached, and light.
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { Caller } from './payments/shop';
import { withNode } from './support/house';

const script_bytes_max = 170_000; // gzip, of everything that a buyer's page loads, with its messages
const first_view_files_max = 12; // two rounds of the six files that a browser fetches at once
const worker_bytes_max = 2_000; // of the worker that all tabs of a browser share

// As it is sent: what is very small is not compressed.
const weightOf = (file: string) => readFileSync(existsSync(`${file}.gz`) ? `${file}.gz` : file).length;

const house = withNode();
const upgraded = mkdtempSync(join(tmpdir(), 'usher-page-'));
cpSync('dist', upgraded, { recursive: true });
const changing = withNode('--web', upgraded);
afterAll(() => rmSync(upgraded, { recursive: true }));

/** The same page under other names, as a build of other sources has them. */
function buildAnew(folder: string): void {
  const assets = join(folder, 'assets');
  for (const name of readdirSync(assets)) if (/\.(br|gz)$/.test(name)) rmSync(join(assets, name));
  const names = readdirSync(assets).filter((name) => name.endsWith('.js'));
  const renamed = (text: string) => names.reduce((all, name) => all.replaceAll(name, `newer-${name}`), text);
  for (const file of [join(folder, 'index.html'), ...names.map((name) => join(assets, name))]) {
    const text = renamed(readFileSync(file, 'utf8'));
    rmSync(file);
    writeFileSync(renamed(file), text);
  }
}

test('a tab from before an upgrade goes to a page that only the newer build has', async () => {
  const [ada] = await changing.signedIn('ada');
  await ada.page.addInitScript(() => (window.requestIdleCallback = () => 0)); // nothing is fetched ahead
  await ada.goto('/');
  await ada.page.getByText('Live', { exact: true }).waitFor();
  await changing.node.kill();
  buildAnew(upgraded);
  await changing.node.resume();
  await ada.page.getByRole('link', { name: 'My tickets' }).click();
  await ada.page.getByText('You have not bought a ticket yet').waitFor();
  const isGone = (problem: string) => /\(Not Found\) .*\/assets\//.test(problem); // as it has to be
  expect(ada.problems.splice(0).filter((problem) => !isGone(problem))).toEqual([]);
});

test('the page runs under a policy without inline script or style', async () => {
  const response = await fetch(house.url);
  const policy = response.headers.get('Content-Security-Policy') ?? '';
  expect(policy).toContain("default-src 'self'");
  expect(policy).not.toContain('unsafe');
  const html = await response.text();
  expect(html).not.toMatch(/<script(?![^>]*(src=|application\/json))/);
  expect(html).not.toMatch(/\sstyle=|<style/);
});

test('a window whose script did not come, or may not run, is not empty', async () => {
  const [cut, strict] = [await house.visitor(), await house.visitor({ javaScriptEnabled: false })];
  await cut.page.route('**/assets/*.js', (route) => route.abort());
  for (const { page } of [cut, strict]) {
    await page.goto(house.url);
    await page.getByText('Usher has not started').waitFor();
  }
  await cut.page.unrouteAll();
  await cut.page.getByRole('link', { name: 'reload this page' }).click();
  await cut.page.getByRole('heading', { level: 1, name: 'Tickets for sale' }).waitFor();
  expect(await cut.page.getByText('Usher has not started').count()).toBe(0);
});

test('assets are hashed, compressed and kept for ever; the page itself is not', async () => {
  const page = await fetch(house.url);
  expect(page.headers.get('Cache-Control')).toMatch(/no-(cache|store)/);
  const script = /src="(\/assets\/[^"]+\.js)"/.exec(await page.text())?.[1];
  expect(script).toMatch(/-[\w-]{8}\.js$/);
  for (const encoding of ['br', 'gzip']) {
    const asset = await fetch(house.url + script, { headers: { 'Accept-Encoding': encoding } });
    expect(asset.headers.get('Content-Encoding')).toBe(encoding);
    expect(asset.headers.get('Cache-Control')).toContain('immutable');
  }
});

test('a buyer’s page loads less than 170 KB of compressed script, also in German, whose messages are the longest', async () => {
  const [ada, client] = await house.signedIn('ada', { locale: 'de-DE' });
  const order = await client.order((await client.sell('Weighed', 5)).id);
  const paid = await client.order((await client.sell('Paid for', 5)).id);
  await client.pay(paid.id);
  await client.sell('Left over', 5);
  await ada.page.addInitScript(() => (window.requestIdleCallback = () => 0)); // not what comes later
  const seller = await house.person();
  const ticket = await seller.sell('Weighed, too', 5);
  const show = await seller.send('POST', '/api/shows', { title: 'Gala', venue: 'Hall', startsAt: '2047-06-14T19:30', timeZone: 'UTC', categories: [{ name: 'Floor', price: 5, capacity: 9 }] });
  await seller.send('POST', `/api/shows/${show.id}/publish`);
  const pages: [path: string, ...texts: string[]][] = [
    ['/', 'Left over'],
    [`/tickets/${ticket.id}`, 'Eingestellt für'],
    [`/shows/${show.id}`, 'Freie Platzwahl'],
    [`/orders/${order.id}`, 'Testkarte wählen'],
    [`/orders/${paid.id}`, 'Einlassnummer', 'Es gehört Ihnen', 'Testzahlung'],
    [await paidByGuest(show.id), 'Einlassnummer', 'Ihr Link und Ihre Angaben', 'Testzahlung'],
  ];
  for (const [path, ...texts] of pages) {
    if (path.includes('#guest=')) await ada.context.clearCookies();
    await ada.goto(path);
    for (const text of texts) await ada.page.getByText(text).first().waitFor({ state: 'attached' });
    const scripts = await ada.page.evaluate(() =>
      performance.getEntriesByType('resource').map((entry) => entry.name).filter((name) => name.endsWith('.js')),
    );
    const names = new Set(scripts.map((script) => new URL(script).pathname));
    const bytes = [...names].reduce((sum, name) => sum + weightOf(`dist${name}`), 0);
    expect(scripts.length).toBeGreaterThan(0);
    expect(scripts.some((script) => /Operator|organiser|messages\.en\./.test(script))).toBe(false);
    if (process.env.WEIGHTS) console.info(path, bytes);
    expect(bytes, `${path} ${[...names].join(' ')}`).toBeLessThan(script_bytes_max);
  }
  const worker = readdirSync('dist/assets').find((name) => /^feedWorker-.*\.js$/.test(name));
  expect(weightOf(`dist/assets/${worker}`)).toBeLessThan(worker_bytes_max);
});

test('a page at which buyers arrive needs at most two rounds of files', async () => {
  const seller = await house.person();
  const show = await seller.send('POST', '/api/shows', { title: 'Matinee', venue: 'Hall', startsAt: '2047-06-14T15:00', timeZone: 'UTC', categories: [{ name: 'Floor', price: 5, capacity: 9 }] });
  await seller.send('POST', `/api/shows/${show.id}/publish`);
  for (const [path, script] of [['/', 'ListPage'], [`/shows/${show.id}`, 'ShowPage'], [`/productions/${show.id}`, 'ProductionPage']] as const) {
    const files = [...new Set((await (await fetch(house.url + path)).text()).match(/\/assets\/[^"]+\.(js|css)/g))];
    expect(files.join(' ')).toContain(script);
    expect(files.length, `${path} ${files.join(' ')}`).toBeLessThanOrEqual(first_view_files_max);
  }
});

/** Returns the order's link. */
async function paidByGuest(showId: string): Promise<string> {
  const as = (token: string) => new Caller(house.url, { Authorization: `Bearer ${token}` });
  const visitor = await as('').ok<{ token: string }>('POST', '/api/guests');
  const { categories } = await as('').ok<{ categories: { name: string }[] }>('GET', `/api/shows/${showId}`);
  const form = { showId, items: [{ category: categories[0]?.name, quantity: 1 }], name: 'A. Guest', email: 'guest@example.com' };
  const { orderId, token } = await as(visitor.token).ok<{ orderId: string; token: string }>('POST', '/api/guests/orders', form);
  await as(token).ok('POST', '/api/payments', { orderId, token: 'tok_visa' });
  return `/orders/${orderId}#guest=${token}`;
}

/** The headers of an answer as they were sent: fetch would join those that came twice. */
function rawHeaders(url: string, headers: Record<string, string> = {}): Promise<[string, string][]> {
  return new Promise((done, fail) => {
    get(url, { headers }, (response) => {
      response.resume();
      const raw = response.rawHeaders;
      done(raw.filter((_, i) => i % 2 === 0).map((name, i) => [name.toLowerCase(), raw[2 * i + 1] ?? '']));
    }).on('error', fail);
  });
}

test('no header comes twice, nothing is taken for another type', async () => {
  const ticket = await (await house.person()).sell('Headers', 5);
  const asset = /src="(\/assets\/[^"]+\.js)"/.exec(await (await fetch(house.url)).text())?.[1] ?? '';
  for (const path of ['/', `/tickets/${ticket.id}`, '/nowhere', asset, '/missing.js', '/api/tickets', '/api/nothing']) {
    const headers = await rawHeaders(house.url + path);
    const names = headers.map(([name]) => name);
    expect([path, names.filter((name, i) => names.indexOf(name) !== i)]).toEqual([path, []]);
    expect([path, new Map(headers).get('x-content-type-options')]).toEqual([path, 'nosniff']);
    expect([path, names.includes('strict-transport-security')]).toEqual([path, false]); // not over plain HTTP
  }
});

test('a link to a ticket says what it is about to those who run no script', async () => {
  const ticket = await (await house.person()).sell('Fish & "Chips" <live>', 12.5);
  const html = await (await fetch(`${house.url}/tickets/${ticket.id}`)).text();
  expect(html).toContain('<title>Fish &amp; &quot;Chips&quot; &lt;live&gt; · Usher</title>');
  expect(html.match(/<title>/g)).toHaveLength(1);
  expect(html.match(/name="description"/g)).toHaveLength(1);
  const meta = (property: string) => new RegExp(`<meta property="og:${property}" content="([^"]*)"`).exec(html)?.[1];
  expect(meta('title')).toBe('Fish &amp; &quot;Chips&quot; &lt;live&gt;');
  expect(meta('description')).toBe('12.50 USD. For sale now.');
  expect(meta('url')).toBe(`${house.url}/tickets/${ticket.id}`);
  const image = await fetch(meta('image') ?? '');
  expect([image.status, image.headers.get('Content-Type')]).toEqual([200, 'image/png']);
  expect(await (await fetch(house.url)).text()).toContain('<meta property="og:title" content="Tickets for sale" />');
});
