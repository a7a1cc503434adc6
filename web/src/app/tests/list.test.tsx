import { screen, waitFor, within } from '@testing-library/react';
import { beforeEach, expect, test, vi } from 'vitest';
import { FakeFeed } from '@/testing/FakeFeed';
import { config, FakeServer } from '@/testing/fakeServer';
import { openPage } from '@/testing/openPage';

let server: FakeServer;
beforeEach(() => {
  server = new FakeServer();
});

const titles = () => screen.queryAllByRole('heading', { level: 2 }).map((heading) => heading.textContent);
const paper = (title: string) => {
  const article = screen.getByRole('heading', { name: title }).closest('article');
  if (!article) throw new Error(`no ticket ${title}`);
  return article;
};

test('the first list is painted from the page itself, without a request', () => {
  const ticket = server.addTicket({ title: 'Opera' });
  openPage('/', server, { tickets: { rows: [ticket], next: null } });
  expect(titles()).toEqual(['Opera']);
  expect(server.seen).toEqual([]);
});

test('a page that was served without its state asks for everything', async () => {
  server.addTicket({ title: 'Opera' });
  openPage('/', server, null);
  expect(await screen.findByRole('heading', { name: 'Opera' })).toBeInTheDocument();
  expect(screen.getByText('$20.00')).toBeInTheDocument();
});

test('locks, sales, releases, price changes and new tickets appear by themselves', async () => {
  const ticket = server.addTicket({ title: 'Opera' });
  const { feed } = openPage('/', server, { tickets: { rows: [ticket], next: null } });
  const { orderId: _, ...data } = ticket;

  (await feed()).send({ seq: 1, subject: 'ticket:updated', data: { ...data, version: 1, orderId: 'o1' } });
  expect(await within(paper('Opera')).findByText('Reserved')).toBeInTheDocument();

  (await feed()).send({ seq: 2, subject: 'ticket:updated', data: { ...data, version: 2, price: 25 } });
  expect(await within(paper('Opera')).findByText('$25.00')).toBeInTheDocument();
  expect(within(paper('Opera')).queryByText('Reserved')).not.toBeInTheDocument();

  (await feed()).send({ seq: 3, subject: 'ticket:updated', data: { ...data, version: 3, orderId: 'o2' } });
  (await feed()).send({ seq: 4, subject: 'ticket:updated', data: { ...data, version: 4, orderId: 'o2' } });
  expect(await within(paper('Opera')).findByText('Sold')).toBeInTheDocument();

  const later = server.addTicket({ title: 'Ballet' });
  (await feed()).send({ seq: 5, subject: 'ticket:created', data: { ...later, status: undefined } });
  await waitFor(() => expect(titles()).toEqual(['Ballet', 'Opera']));
});

test('after the line was away the list is asked for again when nothing can be replayed', async () => {
  const { feed } = openPage('/', server, { tickets: { rows: [], next: null } });
  (await feed()).open();
  await waitFor(() => expect(server.requests('GET /api/tickets').length).toBeGreaterThan(0));
});

test('the feed resumes behind the last event that it saw', async () => {
  const ticket = server.addTicket();
  const { feed } = openPage('/', server, { tickets: { rows: [ticket], next: null } });
  (await feed()).open();
  (await feed()).send({ seq: 41, subject: 'ticket:created', data: { ...ticket, status: undefined } });
  (await feed()).fail();
  await waitFor(() => expect(FakeFeed.opened.at(-1)?.url).toBe('/api/events?after=41'));
});

test('searching asks the server and is in the address', async () => {
  server.addTicket({ title: 'Opera' });
  server.addTicket({ title: 'Football' });
  const { user } = openPage('/', server);
  await screen.findByRole('heading', { name: 'Opera' });
  await user.type(screen.getByRole('searchbox'), 'foot');
  await waitFor(() => expect(titles()).toEqual(['Football']));
  expect(window.location.search).toBe('?q=foot');

  await user.clear(screen.getByRole('searchbox'));
  await user.type(screen.getByRole('searchbox'), 'zzz');
  // On a busy machine "zz" has found nothing before, and its button outlasts its address.
  await screen.findByText('zzz', { selector: 'bdi' });
  expect(window.location.search).toBe('?q=zzz');
  await user.click(screen.getByRole('button', { name: 'Show all tickets' }));
  await waitFor(() => expect(titles()).toEqual(['Football', 'Opera']));
});

test('sorting by price', async () => {
  server.addTicket({ title: 'Dear', price: 90 });
  server.addTicket({ title: 'Cheap', price: 5 });
  const { user } = openPage('/?sort=-price', server);
  await waitFor(() => expect(titles()).toEqual(['Dear', 'Cheap']));
  await user.click(screen.getByRole('radio', { name: 'Cheapest first' }));
  await waitFor(() => expect(titles()).toEqual(['Cheap', 'Dear']));
});

test('the list goes on where the cursor leads', async () => {
  for (let i = 0; i < 30; ++i) server.addTicket({ title: `Show ${i}` });
  const { user } = openPage('/', server);
  await waitFor(() => expect(titles()).toHaveLength(24));
  await user.click(screen.getByRole('button', { name: 'Show more' }));
  await waitFor(() => expect(titles()).toHaveLength(30));
  expect(screen.getByText('That is all there is.')).toBeInTheDocument();
});

test('a cursor from before a restore is not tried again: the list begins anew', async () => {
  const lost = server.addTicket({ title: 'Lost' });
  const { user } = openPage('/', server, { tickets: { rows: [lost], next: 'gone' } });
  server.tickets = [];
  server.addTicket({ title: 'Restored' });
  server.failNext('GET /api/tickets', { status: 410, body: { errors: [{ message: 'gone' }] } });
  await user.click(screen.getByRole('button', { name: 'Show more' }));
  await waitFor(() => expect(titles()).toEqual(['Restored']));
});

test('a search that has looked at many tickets and found none yet goes on, and claims nothing', async () => {
  server.addTicket({ title: 'Needle' });
  const next = { Link: '</api/tickets?limit=24&after=0>; rel="next"' };
  server.failNext('GET /api/tickets', { status: 200, body: [], headers: next });
  const { user } = openPage('/?q=needle', server);
  await user.click(await screen.findByRole('button', { name: 'Show more' })); // by itself, in a browser
  expect(await screen.findByRole('heading', { name: 'Needle' })).toBeInTheDocument();
});

test('how much was found is said once for each search, not whenever somebody buys', async () => {
  const ticket = server.addTicket({ title: 'Opera' });
  const { user, feed } = openPage('/', server, { tickets: { rows: [ticket], next: null } });
  const heard = () => screen.getAllByRole('status').map((region) => region.textContent?.trim()).join('');
  (await feed()).send({ seq: 1, subject: 'ticket:updated', data: { ...ticket, version: 1, orderId: 'o1' } });
  await within(paper('Opera')).findByText('Reserved');
  expect(heard()).toBe('');
  await user.type(screen.getByRole('searchbox'), 'zzz');
  await screen.findByText(/Nothing matches/);
  await waitFor(() => expect(heard()).toBe('0 for sale'));
});

test('an empty shop says so and offers to sell', async () => {
  openPage('/', server);
  expect(await screen.findByText('Nothing is for sale yet')).toBeInTheDocument();
  expect(screen.getByRole('link', { name: 'Sell a ticket' })).toHaveAttribute('href', '/tickets/new');
});

test('a server that is busy is asked again until it answers', async () => {
  server.addTicket({ title: 'Opera' });
  server.failNext('GET /api/tickets', { status: 503, body: { errors: [{ message: 'busy' }] } });
  server.failNext('GET /api/tickets', 'unreachable');
  openPage('/', server);
  expect(await screen.findByText(/We’ll keep trying/)).toBeInTheDocument();
  expect(await screen.findByRole('heading', { name: 'Opera' })).toBeInTheDocument();
});

test('without a network, the node on one’s own machine is asked all the same', async () => {
  const ticket = server.addTicket({ title: 'Opera' });
  const { user } = openPage('/', server, { tickets: { rows: [ticket], next: null } });
  window.dispatchEvent(new Event('offline'));
  await user.click(screen.getByRole('link', { name: 'Opera' }));
  expect(await screen.findByRole('heading', { level: 1, name: 'Opera' })).toBeInTheDocument();
  window.dispatchEvent(new Event('online'));
});

test('what counts is whether the node answers, not what the browser thinks of its network', async () => {
  vi.spyOn(navigator, 'onLine', 'get').mockReturnValue(false);
  const { feed } = openPage('/', server, { tickets: { rows: [], next: null } });
  (await feed()).open();
  expect(await screen.findByText('Live')).toBeInTheDocument();
  window.dispatchEvent(new Event('offline'));
  expect(await screen.findByText('Not live')).toBeInTheDocument();
  expect(await screen.findByText(/Live updates have stopped/)).toBeInTheDocument();
});

test('a link that was put together with one slash too many, or in capitals, leads to its ticket', async () => {
  const ticket = server.addTicket({ title: 'Opera' });
  openPage(`${window.location.origin}//tickets/${ticket.id.toUpperCase()}`, server);
  expect(await screen.findByRole('heading', { name: 'Opera' })).toBeInTheDocument();
});

test('an address that leads out of its place leads nowhere', async () => {
  openPage('/tickets/..%2Fusers%2Fcurrentuser', server);
  expect(await screen.findByText('No such seat')).toBeInTheDocument();
});

test('an unknown address says so', () => {
  openPage('/nowhere/at/all', server);
  expect(screen.getByText('No such seat')).toBeInTheDocument();
});

test('the blank before the next word stays when the search has begun without it', async () => {
  const { user } = openPage('/', server);
  const search = await screen.findByRole('searchbox');
  await user.type(search, 'night ');
  await waitFor(() => expect(window.location.search).toBe('?q=night'));
  await user.type(search, 'bus');
  expect(search).toHaveValue('night bus');
});

test('the link to the list leads to its top, also from further down the same list', async () => {
  const { user } = openPage('/', server);
  const scrollTo = vi.fn();
  vi.stubGlobal('scrollTo', scrollTo);
  await user.click(await screen.findByRole('link', { name: 'For sale' }));
  expect(scrollTo).toHaveBeenCalledWith(0, 0);
  await user.click(screen.getByRole('radio', { name: 'Cheapest first' }));
  expect(scrollTo).toHaveBeenCalledTimes(1);
});

test('a dinar and a half is not printed as if it were 1500', () => {
  const ticket = server.addTicket({ title: 'Opera', price: 1.5 });
  openPage('/', server, { tickets: { rows: [ticket], next: null }, config: { ...config, currency: 'kwd', currencyDecimals: 3 } });
  expect(paper('Opera').querySelector('span[aria-hidden]')?.textContent).toBe('KWD\u00a01.500');
});

test('an order that there is not sorts as usual', async () => {
  server.addTicket({ title: 'Opera' });
  openPage('/?sort=constructor', server);
  await screen.findByRole('heading', { name: 'Opera' });
  expect(server.requests('GET /api/tickets')[0]?.query.get('sort')).toBe('-created');
});

test('a reserved resale that changes is not called sold, because its holder may have withdrawn it', async () => {
  const ticket = server.addTicket({ title: 'Opera', status: 'on_resale' });
  const { feed } = openPage('/', server, { tickets: { rows: [ticket], next: null } });
  const { status: _, ...data } = ticket;
  for (const version of [1, 2]) (await feed()).send({ seq: version, subject: 'ticket:updated', data: { ...data, version, price: version, orderId: 'o1' } });
  await within(paper('Opera')).findByText('$2.00');
  within(paper('Opera')).getByText('Not for sale');
});
