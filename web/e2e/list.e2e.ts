// The list of tickets for sale, and how a seller adds and changes them.
import { expect, test } from 'vitest';
import type { Client } from './support/client';
import { withNode } from './support/house';

const house = withNode();
const patient = withNode(
  '--set', 'readers.search_index_bytes_max=1B', // forces the scan
  '--set', 'readers.search_scan_rows_max=10', '--set', 'readers.unpaged_limit=10',
);

test('the first paint has the list and the user, without a request and without a flash', async () => {
  await (await house.person()).sell('First Paint', 5);
  const [ada] = await house.signedIn('ada');
  const asked: string[] = [];
  ada.page.on('request', (request) => asked.push(new URL(request.url()).pathname));
  await ada.withoutWorker();
  await ada.page.route('**/api/**', (route) => route.abort());
  await ada.page.route(/\/assets\/(messages|ListPage)/, (route) => void setTimeout(() => void route.continue(), 300));
  await ada.page.addInitScript(() => {
    const counts: number[] = [];
    Object.assign(window, { counts });
    new PerformanceObserver(() => counts.push(document.querySelectorAll('article').length)).observe({ type: 'paint', buffered: true });
  });
  await ada.goto('/');
  await ada.page.getByRole('heading', { name: 'First Paint' }).waitFor();
  await ada.page.getByTitle(`Signed in as ${ada.email}`).waitFor();
  const counts = () => ada.page.evaluate(() => (window as unknown as { counts: number[] }).counts);
  await expect.poll(counts).not.toEqual([]);
  expect(Math.min(...(await counts()))).toBeGreaterThan(0); // nothing was painted without tickets
  expect(asked.filter((path) => path === '/api/tickets' || path === '/api/users/currentuser')).toEqual([]);
});

test('another browser sees it all live: listed, changed, held, free again, sold', async () => {
  const watcher = await house.visitor();
  await watcher.goto('/');
  await watcher.page.getByText('Live', { exact: true }).waitFor();
  const [bela, cleo] = [await house.person('bela'), await house.person('cleo')];
  const ticket = await bela.sell('Live and Direct', 20);
  const paper = watcher.page.getByRole('article').filter({ hasText: 'Live and Direct' });
  await paper.getByText('$20.00').waitFor();
  await bela.edit(ticket.id, 'Live and Direct', 17.5);
  await paper.getByText('$17.50').waitFor();
  const order = await cleo.order(ticket.id);
  await paper.getByText('Reserved').waitFor();
  await cleo.send('DELETE', `/api/orders/${order.id}`);
  await paper.getByText('Reserved').waitFor({ state: 'detached' });
  await cleo.pay((await cleo.order(ticket.id)).id);
  await paper.getByText('Sold', { exact: true }).waitFor();
  expect(watcher.page.url()).toBe(`${house.url}/`); // nothing was reloaded
  expect(await watcher.page.evaluate(() => performance.getEntriesByType('navigation').length)).toBe(1);
});

test('an answer that is older than an event does not take the event back', async () => {
  const seller = await house.person();
  const ticket = await seller.sell('Overtaken', 20);
  const watcher = await house.visitor();
  let release = () => undefined as void;
  const released = new Promise<void>((resolve) => (release = resolve));
  await watcher.page.route('**/api/tickets?*', async (route) => {
    const old = await route.fetch();
    await released;
    await route.fulfill({ response: old });
  });
  const asked = watcher.page.waitForRequest('**/api/tickets?*'); // as soon as the feed is open
  await watcher.goto('/');
  await asked;
  await seller.edit(ticket.id, 'Overtaken', 22);
  await seller.sell('Overtaker', 21);
  const answered = watcher.page.waitForResponse('**/api/tickets?*');
  await watcher.page.getByRole('heading', { name: 'Overtaker' }).waitFor();
  release();
  await (await answered).finished();
  await watcher.page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
  expect(await watcher.page.getByRole('heading', { name: 'Overtaker' }).count()).toBe(1);
  expect(await watcher.page.getByRole('article').filter({ hasText: 'Overtaken' }).getByText('$22.00').count()).toBe(1);
});

test('a node that is busy is asked again until it answers', async () => {
  await (await house.person()).sell('Patience', 20);
  const visitor = await house.visitor();
  let refusals = 2;
  await visitor.page.route('**/api/tickets?*', (route) =>
    refusals-- > 0
      ? route.fulfill({ status: 503, headers: { 'Retry-After': '1' }, json: { errors: [{ message: 'Busy' }] } })
      : route.continue(),
  );
  await visitor.goto('/?q=patience');
  await visitor.page.getByText('We’ll keep trying').waitFor();
  await visitor.page.getByRole('heading', { name: 'Patience' }).waitFor();
  expect(await visitor.page.getByText('We’ll keep trying').count()).toBe(0);
});

test('a search that needs several looks finds what is far behind', async () => {
  const seller = await patient.person();
  await seller.sell('Needle', 20);
  for (let i = 0; i < 25; ++i) await seller.sell(`Hay ${i}`, 5);
  const visitor = await patient.visitor();
  await visitor.goto('/?q=needle');
  await visitor.page.getByRole('heading', { name: 'Needle' }).waitFor();
});

test('searching, sorting, and the way back', async () => {
  const client = await house.person();
  await client.sell('Zebra Crossing, dear', 900);
  await client.sell('Zebra Crossing, cheap', 1);
  const ada = await house.visitor();
  await ada.goto('/');
  await ada.page.getByRole('searchbox').fill('zebra');
  await ada.page.getByRole('radio', { name: 'Dearest first' }).check();
  await ada.page.waitForURL('**/?q=zebra&sort=-price');
  const titles = ada.page.getByRole('heading', { level: 2 });
  await expect.poll(() => titles.allTextContents()).toEqual(['Zebra Crossing, dear', 'Zebra Crossing, cheap']);
  await titles.first().getByRole('link').click();
  await ada.page.getByRole('heading', { level: 1, name: 'Zebra Crossing, dear' }).waitFor();
  await ada.page.goBack();
  await titles.nth(1).waitFor();
  expect(await ada.page.getByRole('searchbox').inputValue()).toBe('zebra');
});

test('the list goes on for as long as there are tickets, each of them once', async () => {
  const client = await house.person();
  const count = 60; // more than two pages
  for (let i = 0; i < count; ++i) await client.sell(`Endless Encore ${String(i).padStart(2, '0')}`, 5 + i);
  const visitor = await house.visitor();
  await visitor.goto('/?q=encore&sort=price');
  const rows = visitor.page.getByRole('article');
  await expect
    .poll(async () => {
      await visitor.page.mouse.wheel(0, 3_000);
      return rows.count();
    }, { timeout: 20_000 })
    .toBe(count);
  await visitor.page.getByText('That is all there is.').waitFor();
  const titles = await visitor.page.getByRole('heading', { level: 2 }).allTextContents();
  expect(titles).toEqual(Array.from({ length: count }, (_, i) => `Endless Encore ${String(i).padStart(2, '0')}`));
});

test('whoever sells more tickets than the node lists at once sees all of them, newest first', async () => {
  const [ada, client] = await patient.signedIn('ada');
  for (let i = 1; i <= 25; ++i) await client.sell(`Box ${i}`, 5);
  await ada.goto('/selling');
  await ada.page.getByRole('heading', { name: 'Box 25' }).waitFor();
  const titles = await ada.page.getByRole('article').getByRole('heading').allTextContents();
  expect(titles).toEqual(Array.from({ length: 25 }, (_, i) => `Box ${25 - i}`));
});

test('sign up, sell, and see it listed', async () => {
  const ada = await house.visitor();
  await ada.signUpByForm();
  await ada.page.getByRole('link', { name: 'Sell', exact: true }).click();
  await ada.page.getByRole('link', { name: 'Sell a ticket' }).click();
  await ada.page.getByLabel('What is it for?').fill('Opera about a Lighthouse');
  await ada.page.getByLabel('Price', { exact: true }).fill('19.99');
  await ada.page.getByRole('button', { name: 'List it for sale' }).click();
  await ada.page.getByRole('heading', { level: 1, name: 'Opera about a Lighthouse' }).waitFor();
  await ada.page.getByText('Paper trail').click();
  await ada.page.getByText('Listed for $19.99').waitFor();
  await ada.page.getByRole('link', { name: 'For sale', exact: true }).click();
  await ada.page.getByRole('article').filter({ hasText: 'Opera about a Lighthouse' }).getByText('Your ticket').waitFor();
});

/** A window with a half-made change of a ticket that was changed elsewhere meanwhile. */
async function contested() {
  const [ada, client] = await house.signedIn('ada');
  const ticket = await client.sell('Contested', 20);
  await ada.withoutWorker();
  await ada.page.route('**/api/events*', () => undefined); // this window hears of nothing
  await ada.goto(`/tickets/${ticket.id}/edit`);
  await ada.page.getByLabel('Price', { exact: true }).fill('15');
  await client.edit(ticket.id, 'Contested, row 2', 30);
  await ada.page.getByRole('button', { name: 'Save' }).click();
  await ada.page.getByText('It was changed elsewhere').waitFor();
  await ada.page.getByRole('row', { name: 'When you started Contested $20.00' }).waitFor();
  await ada.page.getByRole('row', { name: 'Now Contested, row 2 $30.00' }).waitFor();
  await ada.page.getByRole('row', { name: 'Yours Contested $15.00' }).waitFor();
  expect(await stored(client, ticket.id)).toMatchObject({ price: 30, version: 1 });
  return { ada, client, ticket };
}

const stored = (client: Client, id: string) => client.send('GET', `/api/tickets/${id}`);

test('a stale edit shows the other change; saving mine over it is my decision', async () => {
  const { ada, client, ticket } = await contested();
  await ada.page.getByRole('button', { name: 'Save mine instead' }).click();
  await ada.page.waitForURL(`**/tickets/${ticket.id}`);
  expect(await stored(client, ticket.id)).toMatchObject({ title: 'Contested', price: 15, version: 2 });
});

test('a stale edit can be given up for what the ticket says now', async () => {
  const { ada, client, ticket } = await contested();
  await ada.page.getByRole('button', { name: 'Keep what it says now' }).click();
  await ada.page.getByText('It was changed elsewhere').waitFor({ state: 'detached' });
  expect(await ada.page.getByLabel('What is it for?').inputValue()).toBe('Contested, row 2');
  expect(await ada.page.getByLabel('Price', { exact: true }).inputValue()).toBe('30.00');
  expect(await stored(client, ticket.id)).toMatchObject({ price: 30, version: 1 });
});

test('a ticket that somebody is buying cannot be changed, and can again when they let it go', async () => {
  const [ada, client] = await house.signedIn('ada');
  const buyer = await house.person('buyer');
  const ticket = await client.sell('Not Now', 20);
  const order = await buyer.order(ticket.id);
  await ada.goto(`/tickets/${ticket.id}/edit`);
  await ada.page.getByText('It is reserved or sold').waitFor();
  expect(await ada.page.getByRole('button', { name: 'Save' }).count()).toBe(0);
  await buyer.send('DELETE', `/api/orders/${order.id}`);
  await ada.page.getByRole('button', { name: 'Save' }).waitFor(); // by itself
});
