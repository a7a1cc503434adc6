// Seasons, baskets, gift cards and exchanges at the box office, in Chromium. SHOTS=1 saves pictures in screenshots/.
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { Client } from './support/client';
import { withNode } from './support/house';
import { inspect } from './support/inspect';
import { chooseSeats, chooseShow, fill, goTo, openTab, press, sees } from './support/season';

const house = withNode();

const follow = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole('main').getByRole('link', { name, exact: true }).first().click();
const textOf = (page: Page, name: string): Promise<string | null> =>
  page.getByRole('region', { name, exact: true }).textContent();

async function publish(venue: Client, title: string, day: string, price: number): Promise<string> {
  const { id } = await venue.send('POST', '/api/shows', {
    title,
    venue: 'Studio',
    timeZone: 'UTC',
    startsAt: `${day}T19:30`,
    categories: [{ name: 'Stalls', price }],
    exchangeHoursBefore: 24,
    exchangeFee: 2,
  });
  await venue.importSeats(
    id,
    ['row,seat,category', ...[1, 2, 3, 4, 5, 6].map((seat) => `A,${seat},Stalls`)].join('\n'),
  );
  await venue.send('POST', `/api/shows/${id}/publish`);
  return id;
}

/** The link answers with a PDF. */
async function prints(page: Page, name: string): Promise<void> {
  const href = await page.getByRole('link', { name }).first().getAttribute('href');
  const response = await page.request.get(`${house.url}${href ?? ''}`);
  expect([response.status(), response.headers()['content-type']]).toEqual([200, 'application/pdf']);
}

async function payBack(page: Page, amount: string): Promise<void> {
  await sees(page, `${amount} is still owed to the buyer`);
  await press(page, 'Record as paid back');
  await press(page, 'Yes, it is paid back');
  await page.getByText('is still owed to the buyer').waitFor({ state: 'detached' });
}

test('staff sell a gift card, a basket and a season, exchange a ticket, and the cash report agrees', async () => {
  const [owner, api] = await house.signedIn('owner');
  const { page } = owner;
  await publish(api, 'Hamlet', '2047-10-03', 30);
  await publish(api, 'The Seagull', '2047-11-07', 20);

  await owner.goto('/office/seasons/new');
  await fill(page, { Name: 'Autumn' });
  for (const day of ['Oct 3', 'Nov 7']) await page.getByRole('checkbox', { name: day }).check();
  await sees(page, 'Single tickets for these dates: $50.00');
  await fill(page, { 'Price of Stalls': 'forty' });
  await press(page, 'Create the season');
  await expect
    .poll(() => page.getByLabel('Price of Stalls').getAttribute('aria-invalid'))
    .toBe('true');
  await fill(page, { 'Price of Stalls': '40' });
  await press(page, 'Create the season');
  await page.getByRole('heading', { name: 'Autumn' }).waitFor();

  await goTo(page, 'Gift cards');
  await press(page, 'Start selling gift cards');
  await follow(page, 'Sell a gift card');
  await fill(page, { Amount: '25' });
  await press(page, 'Sell a gift card for $25.00');
  await sees(page, 'Sold. Collect $25.00 in cash.');
  await prints(page, 'Print the gift card');
  const code = await page.getByText(/^(\w{4}-){3}\w{4}$/).innerText();

  await follow(page, 'Sell tickets');
  for (const [title, seat] of [
    ['Hamlet', 1],
    ['The Seagull', 2],
  ] as const) {
    await chooseShow(page, title);
    await chooseSeats(page, seat);
    if (seat === 1) {
      await page.getByText('Buyer’s name and address').click();
      await fill(page, { 'E-mail': 'toby@example.com' });
    } else expect(await page.getByLabel('E-mail').inputValue()).toBe('toby@example.com');
    await press(page, 'Add to the basket');
    await sees(page, 'The tickets are in the basket.');
  }
  await page.reload();
  await page.getByText('Pay with a gift card').click();
  await fill(page, { 'Gift card code': 'AAAA-BBBB-CCCC-DDDD' });
  await press(page, 'Use the gift card');
  await expect
    .poll(() => page.getByLabel('Gift card code').getAttribute('aria-invalid'))
    .toBe('true');
  await fill(page, { 'Gift card code': code.toLowerCase() });
  await press(page, 'Use the gift card');
  await sees(page, 'It pays $25.00, and $0.00 stays on it.');
  await inspect(page, 'counter-basket');
  await press(page, 'Take $25.00');
  await sees(page, 'Sold. Collect $25.00 in cash.');
  await prints(page, 'Print tickets');
  await press(page, 'Next customer');

  await follow(page, 'Sell a season');
  await page.getByLabel('Season', { exact: true }).selectOption({ label: 'Autumn' });
  await chooseSeats(page, 3);
  expect(await page.getByRole('checkbox', { name: /: taken$/ }).count()).toBe(2);
  await fill(page, { Name: 'Viola Messaline' });
  await press(page, 'Add to the basket');
  await page
    .getByRole('region', { name: 'Basket' })
    .getByRole('radio', { name: 'Card terminal' })
    .check();
  await press(page, 'Take $40.00');
  await sees(page, 'Sold. Collect $40.00 at the card terminal.');

  // Hamlet's share of the season is 24.00, and the new ticket costs 20.00.
  await page
    .getByRole('row', { name: /Hamlet/ })
    .getByRole('link')
    .click();
  await press(page, 'Exchange for other tickets…');
  await page.getByRole('checkbox', { name: 'Waive the fee of $2.00' }).check();
  await chooseShow(page, 'The Seagull');
  await sees(page, 'Stalls · $20.00');
  await chooseSeats(page, 4);
  await inspect(page, 'counter-exchange');
  await press(page, 'Continue to the difference');
  await expect
    .poll(() => textOf(page, 'Finish the exchange'))
    .toContain('Goes back to the buyer $4.00');
  await page.goBack();
  await sees(page, 'An exchange is not finished');
  await inspect(page, 'counter-unfinished');
  await follow(page, 'Finish the exchange');
  await press(page, 'Issue the tickets');
  await payBack(page, '$4.00');
  await page
    .getByRole('row', { name: /Has the old ticket/ })
    .getByRole('link')
    .click();
  await sees(page, 'Exchanged or returned');
  expect(await page.getByText('An exchange is not finished').count()).toBe(0);
  await inspect(page, 'counter-exchanged');

  await goTo(page, 'Orders');
  await page.getByRole('row', { name: /Hamlet.*Season: .Autumn.*0 of 1 valid/ }).waitFor();
  await inspect(page, 'counter-orders');

  // An address that is corrected on one order of a basket applies to both.
  await page
    .getByRole('row', { name: /toby@example.com/ })
    .getByRole('link')
    .first()
    .click();
  await press(page, 'Correct the contact…');
  await fill(page, { 'E-mail': 'belch@example.com' });
  await press(page, 'Save the contact');
  await sees(page, 'Print them again.');
  await goTo(page, 'Orders');
  await expect.poll(() => page.getByRole('row', { name: /belch@example.com/ }).count()).toBe(2);

  await goTo(page, 'Box office');
  await expect.poll(() => textOf(page, 'Cash report')).toContain('Cash$50.00Card terminal$36.00');
  expect(await textOf(page, 'Cash report')).toContain('$50.00$0.00$25.00$0.00');
});

test('a holder renews at the counter, a taken seat is named, and a return brings a gift card', async () => {
  const [owner, api] = await house.signedIn('owner', { viewport: { width: 390, height: 844 } });
  const { page } = owner;
  const save = async (
    id: string,
    name: string,
    year: number,
  ): Promise<{ sellerId: string; showIds: string[] }> => {
    const showIds = [
      await publish(api, 'Hamlet', `${year}-10-03`, 30),
      await publish(api, 'The Seagull', `${year}-11-07`, 20),
    ];
    return api.send('PUT', `/api/seasons/${id}`, {
      name,
      showIds,
      prices: [{ category: 'Stalls', price: 40 }],
    });
  };
  const [oldId, newId] = ['1'.repeat(24), '2'.repeat(24)];
  const { sellerId, showIds } = await save(oldId, 'Last year', 2047);
  const next = await save(newId, 'This year', 2048);
  const seatsOf = (showId = ''): Promise<{ id: string }[]> =>
    api.send('GET', `/api/shows/${showId}/seats`);
  for (const { id } of (await seatsOf(showIds[0])).slice(0, 2)) {
    const order = {
      items: [{ category: 'Stalls', ticketIds: [id] }],
      name: 'Viola Messaline',
      payment: 'basket',
    };
    const { orderId } = await api.send<{ orderId: string }>(
      'POST',
      `/api/sellers/${sellerId}/seasons/${oldId}/orders`,
      order,
    );
    await api.send('POST', '/api/baskets', { orders: [{ id: orderId }], payment: 'cash' });
  }
  await api.send('POST', '/api/box-office/sales', {
    ticketIds: [(await seatsOf(next.showIds[1]))[1]?.id],
    payment: 'cash',
  });
  await api.send('PUT', '/api/seller/gift-cards', { onSale: true });

  await owner.goto(`/office/seasons/${newId}`);
  await fill(page, { 'Pay by': '2048-06-30' });
  await press(page, 'Reserve the renewals');
  await press(page, 'Yes, reserve');
  await sees(page, '1 holder has a reservation.');
  expect(
    await page
      .getByRole('table', { name: 'Holders without a reservation' })
      .getByRole('link')
      .count(),
  ).toBe(1);
  await page.getByRole('cell', { name: 'Viola Messaline' }).waitFor();
  expect(await page.getByLabel('Pay by').inputValue()).toBe('2048-06-30');
  await inspect(page, 'counter-renewals');

  await goTo(page, 'Box office');
  await page
    .getByRole('row', { name: /This year/ })
    .getByRole('link')
    .click();
  await page.getByRole('radio', { name: 'Bank transfer' }).check();
  await inspect(page, 'counter-renewal');
  await press(page, 'Take $40.00');
  await sees(page, 'The payment is recorded.');

  await press(page, 'Return the season…');
  await sees(page, '2 tickets go back. The buyer gets $40.00.');
  await page.getByRole('checkbox', { name: 'Give a gift card instead of money' }).check();
  await press(page, 'Take the season back');
  await press(page, 'Yes, take them back');
  await follow(page, 'Open the gift card');
  await expect.poll(() => textOf(page, 'Money')).toContain('Left on the card$40.00');
  await inspect(page, 'counter-card');

  // The box office owes the holders of a cancelled date its share, and their season is no longer sold.
  await owner.goto(`/shows/${showIds[0]}/manage`);
  await openTab(page, 'Cancellation');
  await press(page, 'Cancel the show');
  await sees(page, 'This date is part of a season');
  await press(page, 'Yes, cancel the show');
  await sees(page, /^Cancelled$/);
  await owner.goto('/office/seasons');
  await page.getByRole('row', { name: /Last year.*Not sold: a date is cancelled/ }).waitFor();
  await expect.poll(() => api.send<unknown[]>('GET', '/api/box-office/owed')).toHaveLength(2);
  await owner.goto('/box-office');
  await expect
    .poll(() => textOf(page, 'To pay back'))
    .toMatch(/(Hamlet|The Seagull) · .*Order [\d-]+ Viola Messaline/);
});
