// Selling a show, in Chromium. SHOTS=1 saves pictures in screenshots/.
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { Pass } from '../src/lib/schema';
import type { Client } from './support/client';
import { add } from './support/editor';
import { withNode } from './support/house';
import { inspect } from './support/inspect';
import { is_long_run } from './support/longRun';
import { samplePlan } from './support/samplePlan';
import { openTab, sees } from './support/season';

const house = withNode();
const phone = { viewport: { width: 360, height: 740 }, hasTouch: true, colorScheme: 'dark' } as const;
const details = { title: 'Concert', venue: 'Hall', startsAt: '2047-06-14T19:30', timeZone: 'Asia/Kolkata' };

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

async function fill(page: Page, values: Record<string, string>) {
  for (const [label, value] of Object.entries(values)) await page.getByLabel(label, { exact: true }).fill(value);
}

async function publish(seller: Client, fields: object, csv?: string): Promise<string> {
  const { id } = await seller.send('POST', '/api/shows', { ...details, ...fields });
  const { name, value } = seller.sessionCookie;
  if (csv) await fetch(`${house.url}/api/shows/${id}/seats`, { method: 'PUT', body: csv, headers: { 'Content-Type': 'text/csv', Cookie: `${name}=${value}` } });
  await seller.send('POST', `/api/shows/${id}/publish`);
  return id;
}

test('import a pretix plan, publish, buy four seats together, refund one, check in three', { timeout: 400_000 }, async () => {
  const [seller] = await house.signedIn('seller');
  const [buyer, buyerApi] = await house.signedIn('buyer');
  const { page } = seller;
  await seller.goto('/shows/new');
  await fill(page, { Title: 'Spring Concert', Venue: 'Town Hall', Start: details.startsAt, 'Time zone': 'Europe/Berlin' });
  await press(page, 'Create draft');
  await page.getByLabel('CSV file').setInputFiles({ name: 'plan.json', mimeType: 'application/json', buffer: samplePlan() });
  await sees(page, '1,057 seats in 35 rows');
  for (const price of await page.getByLabel(/^Price of/).all()) await price.fill('25');
  await inspect(page, 'shows-preview');
  await press(page, 'Import 1,057 seats');
  await sees(page, 'This show has 1,057 seats');
  await press(page, 'Publish');
  await openTab(page, 'Sales');
  await sees(page, 'No tickets are sold at present');
  const manage = page.url();

  await buyer.goto('/shows?q=spring');
  await sees(buyer.page, 'from $25.00');
  await inspect(buyer.page, 'shows-list');
  await buyer.page.getByRole('link', { name: 'Spring Concert' }).click();
  await buyer.page.getByLabel('Number of tickets').first().fill('4');
  await inspect(buyer.page, 'shows-buying');
  await press(buyer.page, 'Reserve 4 tickets for $100.00');
  await press(buyer.page, 'Pay $100.00');
  await buyer.page.getByRole('img', { name: /^QR code/ }).nth(3).waitFor();
  const orderPath = `/api${new URL(buyer.page.url()).pathname}`;
  const order = await buyerApi.send<{ tickets: { seat: string }[] }>('GET', orderPath);
  expect(order.tickets.map(({ seat }) => seat).join()).toMatch(/^(1-10,1-11,1-12,1-13|1-14,1-15,1-16,1-17)$/); // beside the centre aisle
  const passes = await buyerApi.send<{ code: string }[]>('GET', `${orderPath}/tickets`);

  await page.getByRole('link', { name: 'Orders and refunds' }).click();
  await page.getByRole('table', { name: 'Orders' }).getByRole('link').click();
  await press(page, 'Refund…');
  for (const kept of [0, 1, 2]) await page.getByRole('checkbox', { name: /\$25\.00/ }).nth(kept).uncheck();
  await page.getByRole('button', { name: /\$25\.00/ }).click();
  await expect.poll(async () => (await buyerApi.send<{ code?: string }[]>('GET', `${orderPath}/tickets`)).filter(({ code }) => code).length).toBe(3);

  await page.goto(manage);
  await page.getByRole('link', { name: 'Check-in' }).click();
  await sees(page, 'Offline list');
  const statuses = [];
  for (const { code } of passes) {
    const answered = page.waitForResponse((response) => response.request().postData()?.includes(code) === true);
    await page.keyboard.type(code.slice(0, 1));
    await page.keyboard.insertText(code.slice(1));
    await page.keyboard.press('Enter');
    statuses.push((await answered).status());
    if (statuses.at(-1) !== 409) continue;
    await press(page, 'Admit anyway'); // the show is years away
    await expect.poll(() => page.getByRole('alert').innerText()).toMatch(/^Admitted/);
  }
  expect(statuses).toEqual([409, 409, 409, 410]);
  await page.goto(manage);
  await expect.poll(() => page.locator('dl').textContent()).toContain('Takings$75.00Sold3In unpaid orders0Available1,054Checked in3');
  await inspect(page, 'shows-sales');
});

test.runIf(is_long_run)('a seller in another zone enters rows on a phone, and the times stay those of the venue', async () => {
  const [seller, api] = await house.signedIn('seller', { ...phone, timezoneId: 'America/Los_Angeles' });
  const { page } = seller;
  const { id } = await api.send('POST', '/api/shows', { ...details, saleOpensAt: '2047-03-01T10:00', categories: [{ name: 'Stalls', price: 9 }] });
  await seller.goto(`/shows/${id}/manage`);
  await page.getByLabel('CSV file').setInputFiles({ name: 'a.csv', mimeType: 'text/csv', buffer: Buffer.from('row;seat;price\nA;"1;5') });
  await sees(page, 'Line 2: a quote opens');
  await page.getByRole('link', { name: 'Draw the hall' }).click();
  await add(page, 'Block of rows', { Rows: '15', 'Seats per row': '20', 'Aisles after seats': '5, 15' });
  await press(page, 'Save the hall');
  await sees(page, 'The hall is saved.');
  await seller.goto(`/shows/${id}/manage`);
  await sees(page, 'This show has 300 seats');
  await inspect(page, 'shows-phone-draft');
  await openTab(page, 'Sale rules');
  await press(page, 'Save changes');
  await sees(page, 'Saved.');
  await press(page, 'Publish');
  await sees(page, 'opens on Fri, Mar 1, 2047, 10:00 AM (Kolkata time)');
  expect(await api.send('GET', `/api/shows/${id}`)).toMatchObject({ saleOpensAtUtc: '2047-03-01T04:30:00.000Z' });
});

test('a seller maps a column and adds an aisle where the numbers jump', async () => {
  const [seller, api] = await house.signedIn('seller', phone);
  const { page } = seller;
  const { id } = await api.send('POST', '/api/shows', { ...details, categories: [{ name: 'Stalls', price: 9 }] });
  const lines = [11, 12, 13, 21, 22, 23].map((seat) => `Left,A,${seat},9,none`);
  await seller.goto(`/shows/${id}/manage`);
  await page.getByLabel('CSV file').setInputFiles({ name: 'a.csv', mimeType: 'text/csv', buffer: Buffer.from(['Sector,Row,Chair ref,Price,Remark', ...lines].join('\n')) });
  await sees(page, 'the header has no column seat');
  await page.getByLabel('Seat column').selectOption('Chair ref');
  await sees(page, 'Left, row A: seats 13 and 21 will be sold as neighbours');
  await sees(page, 'Ignored: Remark.');
  await inspect(page, 'shows-phone-columns');
  await press(page, 'Add an aisle');
  await sees(page, 'The preview includes the aisles that you added.');
  await page.getByText('will be sold as neighbours').waitFor({ state: 'detached' });
  await press(page, 'Import 6 seats');
  await sees(page, 'This show has 6 seats');
  expect(await api.send('GET', `/api/shows/${id}/seats`)).toMatchObject([false, true, true, false, true, true].map((nextToPrevious) => ({ section: 'Left', nextToPrevious })));
});

test('nothing is published while the page shows unsaved details or seats', async () => {
  const [seller, api] = await house.signedIn('seller');
  const { page } = seller;
  const { id } = await api.send('POST', '/api/shows', { ...details, categories: [{ name: 'Floor', price: 9, capacity: 50 }] });
  await seller.goto(`/shows/${id}/manage`);
  // The form recognizes these refusals by the server's words.
  for (const [label, wrong] of Object.entries({ End: '2047-06-14T19:00', 'Doors open': '2047-06-14T20:00', 'Sale opens': '2047-06-15T10:00' })) {
    await openTab(page, label === 'Sale opens' ? 'Sale rules' : 'Details');
    await fill(page, { [label]: wrong });
    await press(page, 'Save changes');
    await expect.poll(() => page.getByLabel(label, { exact: true }).getAttribute('aria-invalid')).toBe('true');
    await fill(page, { [label]: '' });
  }
  await fill(page, { 'Sale opens': '2047-03-01T10:00', 'Waiting room': '20' });
  await press(page, 'Publish');
  await sees(page, 'Save your changes to the details first. Save your changes to the sale rules first.');
  await inspect(page, 'shows-unsaved');
  for (const tab of ['Details', 'Sale rules']) {
    await openTab(page, tab);
    await press(page, 'Save changes');
    await sees(page, 'Saved.');
  }
  await openTab(page, 'Seats');
  await page.getByLabel('CSV file').setInputFiles({ name: 'a.csv', mimeType: 'text/csv', buffer: Buffer.from('row,seat,price\nA,1,5\nA,2,5') });
  await sees(page, '2 seats in 1 row');
  await press(page, 'Publish');
  await sees(page, 'Import or discard the previewed seats first.');
  expect(await api.send('GET', `/api/shows/${id}`)).toMatchObject({ status: 'draft' });
  await press(page, 'Discard');
  await press(page, 'Publish');
  await sees(page, 'On sale soon');
  expect(await api.send('GET', `/api/shows/${id}`)).toMatchObject({ status: 'scheduled', waitingRoom: 20, seats: 0 });
});

test('a buyer who holds the last places is led to the order, and then to resale instead of a new listing', async () => {
  const id = await publish(await house.person(), { title: 'Last Call', categories: [{ name: 'Floor', price: 5, capacity: 2 }] });
  const [buyer, api] = await house.signedIn('buyer');
  const { page } = buyer;
  const order = await api.send('POST', '/api/orders', { showId: id, items: [{ category: 'Floor', quantity: 2 }] });
  await buyer.goto(`/shows/${id}`);
  await sees(page, 'You have reserved 2 tickets');
  await inspect(page, 'shows-held');
  expect(await page.getByRole('link', { name: 'Go to the order' }).getAttribute('href')).toBe(`/orders/${order.id}`);
  await api.send('POST', '/api/payments', { orderId: order.id, token: 'tok_visa' });
  for (const path of ['/selling', '/tickets/new']) {
    await buyer.goto(path);
    await page.getByRole('link', { name: 'Resell one of my tickets' }).click();
    await page.waitForURL('**/wallet');
    await sees(page, 'Last Call');
  }
});

test('of two nights with one title, the seller ends a hold, a guest gives a ticket back, and the door admits to one', async () => {
  const [seller, sellerApi] = await house.signedIn('seller', phone);
  const [guest, api] = await house.signedIn('guest', phone);
  const night = (day: string, price: number) => ({ title: 'Two Nights', address: '1 Main Street', startsAt: `${day}T19:30`, doorsAt: `${day}T18:45`, categories: [{ name: 'Floor', price, capacity: 2 }] });
  const [first, second] = [await publish(sellerApi, night('2047-06-14', 5)), await publish(sellerApi, night('2047-06-15', 0))];
  const order = (showId: string, quantity: number) => api.send('POST', '/api/orders', { showId, items: [{ category: 'Floor', quantity }] });

  const held = await order(first, 2);
  await guest.goto('/shows?q=nights');
  await sees(guest.page, 'Sold out');
  await inspect(guest.page, 'shows-phone-sold-out');
  await guest.goto(`/orders/${held.id}`);
  await sees(guest.page, 'Fri, Jun 14, 2047, 7:30 PM (Kolkata time) · Hall');
  await inspect(guest.page, 'shows-phone-checkout');
  await seller.goto(`/shows/${first}/manage?tab=unpaid`);
  await press(seller.page, `End the reservation of order ${held.id}`);
  await inspect(seller.page, 'shows-phone-holds');
  await press(seller.page, 'Cancel this order');
  await sees(guest.page, 'The seller ended the reservation');

  const taken = await order(second, 2);
  await guest.goto(`/orders/${taken.id}`);
  await guest.page.getByRole('button', { name: 'Give back' }).first().click();
  await inspect(guest.page, 'shows-phone-give-back');
  await press(guest.page, 'Give the ticket back');
  await sees(guest.page, 'given back by its holder');
  const pass = (await api.send<Pass[]>('GET', `/api/orders/${taken.id}/tickets`)).find(({ code }) => code);
  await sees(guest.page, `Door reference: ${pass?.reference}`);

  const { page } = seller;
  await seller.goto('/door');
  await page.getByRole('button', { name: /Jun 14/ }).waitFor();
  await inspect(page, 'shows-phone-door-choice');
  // The server writes the first refusal, and the page the second.
  for (const [choice, when] of [[/Jun 14/, 'Sat 15 Jun 2047'], ['Tickets without a show', 'Sat, Jun 15, 2047']] as const) {
    await page.getByRole('button', { name: choice }).click();
    await page.getByLabel('Ticket code').fill(pass?.code ?? '');
    await press(page, 'Check');
    await expect.poll(() => page.getByRole('alert').innerText()).toMatch(new RegExp(`^Refused\\s+The ticket is for another show: Two Nights.*${when}, 7:30 PM.*Hall`));
    await page.getByRole('link', { name: 'Choose another show' }).click();
  }
  await page.getByRole('button', { name: /Jun 15/ }).click();
  await sees(page, 'Offline list: 1 sold');
  await page.getByLabel('Door reference').fill(pass?.reference ?? '');
  await press(page, 'Look up');
  await press(page, 'Admit');
  await press(page, 'Admit anyway'); // the show is years away
  await expect.poll(() => page.getByRole('alert').innerText()).toMatch(/^Admitted\s+.*Jun 15, 2047/);
  await inspect(page, 'shows-phone-door');
});

test.runIf(is_long_run)('among 80,000 seats one chooses by touch, keyboard or list, and sees others buy', { timeout: 400_000 }, async () => {
  const seller = await house.person();
  const seats = Array.from({ length: 80_000 }, (_, i) => `Block ${Math.floor(i / 2_000) + 1},${(Math.floor(i / 50) % 40) + 1},${(i % 50) + 1},${i < 40_000 ? 'Lower' : 'Upper'},10`);
  const id = await publish(seller, {}, `section,row,seat,category,price\n${seats.join('\n')}`);
  const [buyer] = await house.signedIn('buyer', phone);
  const { page } = buyer;
  await buyer.goto(`/shows/${id}`);
  const map = page.getByRole('application', { name: 'Seat map' });
  await map.waitFor();
  await inspect(page, 'shows-phone-stadium');
  for (const key of ['ArrowRight', 'Enter', 'ArrowRight', 'ArrowDown', 'Enter']) await map.press(key);
  await sees(page, 'Block 1, row 2, seat 2: Lower · $10.00, chosen');
  await map.tap({ position: { x: 204, y: 225 } });
  await sees(page, 'Block 1, row 4, seat 4');
  await inspect(page, 'shows-phone-chosen');

  await page.getByText('Choose from a list').click();
  await page.getByLabel('Section').selectOption({ index: 39 });
  await page.getByRole('checkbox', { name: 'Block 40, row 1, seat 7:' }).check();
  expect(await page.locator('*').count()).toBeLessThan(1_000);
  const [first] = await seller.send<{ id: string }[]>('GET', `/api/shows/${id}/seats?limit=1`);
  await seller.send('POST', '/api/orders', { ticketIds: [first?.id] });
  await sees(page, 'No longer available');
  await press(page, 'Remove Block 1, row 1, seat 1');
  await press(page, 'Reserve 3 tickets for $30.00');
  await page.getByRole('button', { name: 'Pay $30.00' }).waitFor();
});

test('an open page shows a raised quota, and crawlers get schema.org data', async () => {
  const seller = await house.person();
  const title = '</script><b>Fair';
  const sized = (capacity: number) => ({ title, categories: [{ name: 'Adult', price: 5, capacity }] });
  const id = await publish(seller, sized(1));
  await seller.send('POST', '/api/orders', { showId: id, items: [{ category: 'Adult', quantity: 1 }] });
  const visitor = await house.visitor();
  await visitor.goto(`/shows/${id}`);
  await sees(visitor.page, 'Sold out');
  const schema = await visitor.page.locator('script[type="application/ld+json"]').textContent();
  expect(JSON.parse(schema ?? '')).toMatchObject({ name: title, startDate: '2047-06-14T19:30:00+05:30', offers: [{ price: 5, availability: 'https://schema.org/SoldOut' }] });
  await seller.send('PUT', `/api/shows/${id}`, sized(2));
  await sees(visitor.page, '1 left');
});

test('a buyer pays the total that the page shows, and returns a ticket for a fee', async () => {
  const [seller, sellerApi] = await house.signedIn('seller');
  const [buyer, buyerApi] = await house.signedIn('buyer', phone);
  await sellerApi.send('PUT', '/api/seller/invoice-details', { name: 'Town Theatre', address: 'Bonn', timeZone: 'UTC' });
  const id = await publish(sellerApi, { taxRate: 7, taxIncluded: false, categories: [{ name: 'Floor', price: 12.5, capacity: 9 }] });
  await seller.goto(`/shows/${id}/manage?tab=rules`);
  await fill(seller.page, { 'Returns close': '48', 'Return fee': '2,50' });
  await press(seller.page, 'Save changes');
  await sees(seller.page, 'Saved.');
  await inspect(seller.page, 'returns-rules');

  await buyer.goto(`/shows/${id}`);
  await sees(buyer.page, 'You can return tickets until 48 hours before the start. A fee of $2.50 is kept for each.');
  for (let i = 0; i < 2; i++) await buyer.page.getByRole('button', { name: /more.*Floor/i }).click();
  await inspect(buyer.page, 'returns-show');
  await press(buyer.page, 'Reserve 2 tickets for $26.75');
  await buyer.page.waitForURL('**/orders/*');
  const orderId = new URL(buyer.page.url()).pathname.split('/').at(-1);
  await buyerApi.send('POST', '/api/payments', { orderId, token: 'tok_visa' });
  await buyer.goto(`/orders/${orderId}`);
  await buyer.page.getByRole('button', { name: 'Return for a refund' }).first().click();
  await sees(buyer.page, '$10.88 goes back to the card that you paid with. The seller keeps a fee of $2.50.');
  await inspect(buyer.page, 'returns-form');
  await press(buyer.page, 'Return the ticket');
  await sees(buyer.page, 'No longer valid');
  await inspect(buyer.page, 'returns-done');

  await seller.goto(`/office/orders/${orderId}`);
  await press(seller.page, 'Refund…');
  await fill(seller.page, { 'Fee to keep': '20' });
  await sees(seller.page, 'Enter an amount of less than $13.37.');
  await fill(seller.page, { 'Fee to keep': '1.37' });
  await inspect(seller.page, 'returns-staff');
  await press(seller.page, 'Refund $12.00');
  await expect.poll(() => sellerApi.send('GET', `/api/orders/${orderId}/payment`)).toMatchObject({ total: 26.75, refunded: 22.88, net: 3.87 });
});
