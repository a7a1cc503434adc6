// The pictures of the guides in docs/images. The shop runs with --production, so no page speaks of test money.
import { setTimeout as pause } from 'node:timers/promises';
import type { Locator, Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import type { Pass, Sale } from '../src/lib/schema';
import { with_payouts } from './payments/parties';
import { approve, openShop } from './payments/scene';
import { Caller, type Shop } from './payments/shop';
import { openBrowser, Visitor } from './support/browser';
import { Client, password } from './support/client';
import { choosePart, drawVillageHall } from './support/editor';
import { chooseSeats, enterInvoiceDetails, enterTwelveNights, fill, importPlan, openTab, press, sees } from './support/season';

const desk = { width: 1000, height: 540 }; // a map's height follows the window's
const margin = 16;
const between_sales_ms = 3_000; // so that each sale has a bar of its own in the chart

const region = (page: Page, name: string): Locator => page.getByRole('region', { name, exact: true });
const heading = (page: Page, name: string): Locator => page.getByRole('heading', { name, exact: true });

/** Saves the part of the page from the top of `first` to the bottom of `last`. */
async function keep(name: string, first: Locator, last = first): Promise<void> {
  const page = first.page();
  await last.waitFor();
  await page.mouse.move(0, 0);
  await page.evaluate(() => {
    (document.activeElement as HTMLElement).blur();
    scrollTo(0, 0);
  });
  const [top, bottom, width] = [await first.boundingBox(), await last.boundingBox(), page.viewportSize()?.width];
  if (!top || !bottom || !width) throw new Error(`${name} is not on the page`);
  await page.screenshot({ path: `../docs/images/${name}.png`, fullPage: true, clip: { x: 0, y: top.y - margin, width, height: bottom.y + bottom.height - top.y + margin + 10 } });
}

/** An approved theatre with payouts and invoice details, whose owner is signed in. */
async function openTheatre(): Promise<{ shop: Shop; owner: Visitor; api: Client }> {
  const [shop, browser] = await Promise.all([openShop({ withPage: true, production: true, settings: { ...with_payouts, 'payments.currency': 'eur' } }), openBrowser()]);
  onTestFinished(() => browser.close());
  const { url } = shop.node();
  const owner = await Visitor.arrive(browser, url, 'office@example.com', { viewport: desk, timezoneId: 'Europe/Berlin', locale: 'en-GB' });
  await owner.signUpByForm();
  await shop.confirm(owner);
  const api = new Client(url, owner.email);
  await api.send('POST', '/api/users/signin', { email: owner.email, password });
  await approve(shop, new Caller(url, { Cookie: `${api.sessionCookie.name}=${api.sessionCookie.value}` }));
  shop.stripe.ledger.onboard((await api.send<{ url: string }>('POST', '/api/seller/onboarding', { returnUrl: `${url}/sales` })).url);
  expect(await api.send('GET', '/api/seller/account')).toMatchObject({ status: 'active' });
  await owner.goto('/invoices');
  await enterInvoiceDetails(owner.page);
  return { shop, owner, api };
}

test('a first production', async () => {
  const { owner } = await openTheatre();
  const { page } = owner;
  await owner.goto('/productions/new');
  await enterTwelveNights(page);
  await keep('production-dates', page.getByRole('group', { name: 'A series of dates' }), page.getByLabel(/^Date 12/));
  await fill(page, { 'Tax rate': '7', 'Booking fee': '1.50' });
  await keep('production-tax', heading(page, 'Tax and booking fee').locator('..'));
  await press(page, 'Create draft');
  await importPlan(page);
  await chooseSeats(page, 12);
  await press(page, 'Set the kind');
  await sees(page, /\(Wheelchair place\)/);
  await chooseSeats(page, 5, 6, 7, 8);
  await press(page, 'Make house seats');
  await sees(page, '4 house seats are set aside.');
  await page.getByText('Choose from a list of seats').click();
  await keep('production-seats', heading(page, 'House seats and marked seats'), page.getByRole('button', { name: 'Zoom in' }));
  await press(page, 'Publish all dates');
  await sees(page, 'Dates on sale: 12 of 12');
  await openTab(page, 'Dates and sales');
  await sees(page, /^0 of/);
  await keep('production-on-sale', page.getByRole('heading', { level: 1 }), region(page, 'Dates'));
});

test('a drawn hall', async () => {
  const { owner } = await openTheatre();
  const { page } = owner;
  await page.setViewportSize({ ...desk, height: 800 });
  await owner.goto('/halls/new');
  await drawVillageHall(page);
  await choosePart(page, 'Stalls');
  await keep('hall-editor', page.getByRole('group', { name: 'Add to the hall' }), page.getByLabel('Curve in degrees'));
});

test('an on-sale, the door and the end of the month', async () => {
  const { shop, owner, api } = await openTheatre();
  const { page } = owner;
  const categories = [{ name: 'Stalls', price: 30 }, { name: 'Circle', price: 20 }, { name: 'Press', price: 0, capacity: 6, hidden: true }];
  const details = { title: 'Hamlet', venue: 'Main Stage', timeZone: 'Europe/Berlin', startsAt: '2047-09-05T19:30', doorsAt: '2047-09-05T19:00', taxRate: 7, bookingFee: 1.5 };
  const { id: showId } = await api.send('POST', '/api/shows', { ...details, categories });
  const seats = [...'ABCDEF'].flatMap((row) => Array.from({ length: 12 }, (_, seat) => `${row},${seat + 1},${row < 'E' ? 'Stalls' : 'Circle'}`));
  await api.importSeats(showId, ['row,seat,category', ...seats].join('\n'));
  await api.send('POST', `/api/shows/${showId}/publish`);

  // The form is not saved, so the sale stays open.
  await owner.goto(`/shows/${showId}/manage?tab=rules`);
  await fill(page, { 'Sale opens': '2047-06-03T10:00', 'Limit per buyer': '6', 'Waiting room': '50', 'Resale cap': '100' });
  await keep('on-sale-form', page.getByLabel('Sale opens').locator('xpath=ancestor::div[.//label[.="Resale cap"]][1]'));

  await api.send('POST', '/api/codes', { code: 'MEMBERS', showId, percentOff: 20, presale: true, maxUses: 200, maxTickets: 4 });
  const buy = async (name: string, category: string, quantity: number, code?: string): Promise<Pass[]> => {
    await pause(between_sales_ms);
    const buyer = await shop.person();
    const { id } = await buyer.ok('POST', '/api/orders', { showId, items: [{ category, quantity }], code });
    await buyer.ok('PUT', `/api/orders/${id}/contact`, { name });
    await buyer.ok('POST', '/api/payments', { orderId: id, paymentMethod: 'pm_card_visa' });
    const passes = (): Promise<Pass[]> => buyer.ok('GET', `/api/orders/${id}/tickets`);
    await expect.poll(async () => (await passes())[0]?.code, { timeout: 30_000 }).toBeDefined();
    return passes();
  };
  const sell = (payment: string, category: string, quantity: number, name?: string): Promise<Sale> =>
    pause(between_sales_ms).then(() => api.send('POST', '/api/box-office/sales', { showId, items: [{ category, quantity }], payment, name }));
  const passes = [...(await buy('Viola Messaline', 'Stalls', 4, 'MEMBERS')), ...(await buy('Illyria School', 'Stalls', 10))];
  await sell('cash', 'Stalls', 2, 'Toby Belch');
  await sell('terminal', 'Circle', 3, 'Olivia Grey');
  await sell('complimentary', 'Press', 2);
  await api.send('POST', `/api/orders/${(await sell('cash', 'Circle', 1)).orderId}/refunds`, {});
  await owner.goto(`/shows/${showId}/manage`);
  await region(page, 'Sales').getByRole('table').waitFor();
  await keep('on-sale-sales', region(page, 'Sales'));
  await page.setViewportSize({ width: 1280, height: 540 });
  await owner.goto('/office/orders');
  await keep('support-orders', heading(page, 'Orders'), page.getByRole('table'));
  await page.setViewportSize(desk);
  await owner.goto('/codes');
  await sees(page, 'Used: 1 of 200');
  await sees(page, /Hamlet/);
  await keep('on-sale-code', region(page, 'Your promo codes'));

  await owner.goto(`/box-office?show=${showId}`);
  await page.getByLabel('Number of tickets: Stalls').fill('2');
  await page.getByRole('application', { name: 'Seat map' }).waitFor();
  await keep('door-sale', heading(page, 'Tickets').locator('../..'));
  await fill(page, { 'First day': (await page.getByLabel('Last day').inputValue()).replace(/\d\d$/, '01') });
  await Promise.all([page.waitForResponse(/box-office\/report/), press(page, 'Show the report')]);
  await region(page, 'Cash report: Real money').waitFor();
  await keep('month-end-cash', heading(page, 'Cash report'), region(page, 'Cash report'));

  await owner.goto('/invoices');
  await sees(page, 'TT-000006');
  await keep('month-end-tax', heading(page, 'Real money'), region(page, 'Invoices and credit notes'));
  await shop.operator.ok('POST', `/api/admin/shows/${showId}/instructions`, { instruction: 'release', reason: 'The show is over' });
  await shop.operator.ok('POST', '/api/admin/payouts');
  await owner.goto('/sales');
  await region(page, 'Real money: statements').waitFor();
  await keep('month-end-statement', heading(page, 'Statements'), region(page, 'Statements'));

  await page.setViewportSize({ width: 390, height: 800 });
  await owner.goto(`/door?show=${showId}`);
  await sees(page, /^0 of/);
  for (const [count, { code = '' }] of passes.slice(0, 3).entries()) {
    await fill(page, { 'Ticket code': code });
    await press(page, 'Check');
    await press(page, 'Admit anyway'); // the show is years away
    await sees(page, new RegExp(`^${count + 1} of`));
  }
  await keep('door-scanner', page.getByRole('main').getByText('Hamlet', { exact: true }).first(), page.getByLabel('Ticket code'));
  await fill(page, { 'Name, door reference, e-mail, number or seat': passes[3]?.reference ?? '' });
  await press(page, 'Look up');
  await sees(page, 'Not checked in');
  await keep('door-look-up', region(page, 'Look up'));
});

test('a season and an exchange', async () => {
  const { owner, api } = await openTheatre();
  const { page } = owner;
  const publish = async (title: string, dates: string[], price: number): Promise<string> => {
    const categories = [{ name: 'Stalls', price, capacity: 200 }, { name: 'Circle', price: 20, capacity: 80 }];
    const production = await api.send<{ id: string; dates: { id: string }[] }>('POST', '/api/productions', { title, venue: 'Main Stage', timeZone: 'Europe/Berlin', dates: dates.map((day) => `2047-${day}T19:30`), categories, exchangeHoursBefore: 24, exchangeFee: 2 });
    await api.send('POST', `/api/productions/${production.id}/publish`);
    return production.dates[0]?.id ?? '';
  };
  const hamlet = await publish('Hamlet', ['09-05', '09-06'], 30);
  await publish('The Seagull', ['10-10', '10-11'], 30);
  const tempest = await publish('The Tempest', ['11-14', '11-15'], 36);
  await owner.goto('/office/seasons/new');
  await sees(page, 'The Tempest');
  for (const day of await page.getByRole('checkbox', { name: /^Thu/ }).all()) await day.check();
  await fill(page, { 'Price of Stalls': '78', 'Price of Circle': '48' });
  await sees(page, 'Single tickets for these dates: €96.00');
  await keep('season-form', heading(page, 'Dates'), heading(page, 'Prices').locator('..'));

  const items = [{ category: 'Stalls', quantity: 1 }];
  const old = await api.send<Sale>('POST', '/api/box-office/sales', { showId: hamlet, items, payment: 'cash' });
  const exchange = { orderId: old.orderId, ticketIds: old.items.map(({ ticketId }) => ticketId) };
  const { orderId } = await api.send<Sale>('POST', '/api/box-office/sales', { showId: tempest, items, payment: 'basket', exchange });
  await owner.goto(`/office/orders/${orderId}`);
  await sees(page, 'Take €8.00');
  await keep('exchange', heading(page, 'Tickets'), region(page, 'Finish the exchange'));
});
