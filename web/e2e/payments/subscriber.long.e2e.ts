// Seasons, baskets, exchanges and gift cards in Chromium. Then tickets and all books agree.
import { spawnSync } from 'node:child_process';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { Cluster, DoorTicket, Sale, Schemas } from '../../src/lib/schema';
import { card_numbers, interceptStripe, through_bank } from '../stripe/inBrowser';
import { openBrowser, Visitor } from '../support/browser';
import { newEmail } from '../support/client';
import { exportJournal, hledgerObjections } from '../support/hledger';
import { inspect } from '../support/inspect';
import { codesIn } from '../support/mail';
import { type Node, shopBinary } from '../support/node';
import { chooseSeats, fill, press, sees } from '../support/season';
import { openInbox } from './inbox';
import { approve, expectReconciled, openShop } from './scene';
import type { Caller, Shop } from './shop';

let browser: Browser;
beforeAll(async () => void (browser = await openBrowser()));
afterAll(() => browser.close());

const settings = { 'payments.currency': 'eur', 'payments.invoice_every': '100ms' };
const phone = { viewport: { width: 390, height: 844 } };
const season_id = '5ea50a5ea50a5ea50a5ea50a';
const plays = ['Faust', 'Hamlet', 'Medea', 'Nora', 'Tartuffe', 'Woyzeck'];

const cents = (amount: number): number => Math.round(amount * 100);
const euros = (amount: number): string => `€${(amount / 100).toFixed(2)}`;
const inDays = (days: number): string =>
  new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);
const sum = (amounts: number[]): number => amounts.reduce((all, each) => all + each, 0);
const follow = (page: Page, name: string): Promise<void> =>
  page.getByRole('link', { name, exact: true }).first().click();
const amountsOn = (page: Page): Promise<string | null> =>
  page.locator('main dl').first().textContent();
const orderOn = (page: Page): string => /orders\/(\w+)/.exec(page.url())?.[1] ?? '';

async function arrive(shop: Shop, node: Node, name: string, options = {}): Promise<Visitor> {
  const visitor = await Visitor.arrive(browser, node.url, newEmail(name), options);
  onTestFinished(() => visitor.leave());
  await interceptStripe(visitor.context, shop.stripe.ledger);
  return visitor;
}

async function openTheatre(shop: Shop): Promise<Caller> {
  const theatre = await shop.person();
  await approve(shop, theatre);
  await theatre.ok('PUT', '/api/seller/invoice-details', {
    name: 'Town Theatre Ltd',
    address: '1 Market Square\nBonn',
    taxId: 'DE123456789',
    prefix: 'TT-',
    timeZone: 'UTC',
  });
  await theatre.ok('PUT', '/api/seller/gift-cards', { onSale: true });
  return theatre;
}

/** A row of eight seats. An exchange costs 1.00 for each ticket. */
async function publish(
  theatre: Caller,
  title: string,
  day: number,
  price: number,
): Promise<string> {
  const terms = { taxRate: 7, exchangeHoursBefore: 24, exchangeFee: 1, returnHoursBefore: 24 };
  const { id } = await theatre.ok('POST', '/api/shows', {
    title,
    venue: 'Main Stage',
    timeZone: 'UTC',
    startsAt: `2047-10-${day}T19:30`,
    categories: [{ name: 'Stalls', price }],
    ...terms,
  });
  await theatre.importSeats(
    id,
    ['row,seat,category', ...Array.from({ length: 8 }, (_, seat) => `A,${seat + 1},Stalls`)].join(
      '\n',
    ),
  );
  return (await theatre.ok('POST', `/api/shows/${id}/publish`)).id;
}

async function reserveAsGuest(
  { page, email }: Visitor,
  name: string,
  button: string,
): Promise<void> {
  await press(page, 'Continue as a guest');
  await fill(page, { 'Your name': name, 'E-mail': email });
  await press(page, button);
}

async function pay(page: Page, number: string, button: string): Promise<void> {
  await page.getByRole('button', { name: button, exact: true }).waitFor();
  await page.getByLabel('Card number').fill(number);
  await press(page, button);
}

async function useGiftCard(page: Page, code: string): Promise<void> {
  await press(page, 'Use a gift card');
  await fill(page, { 'Gift card code': code });
  await press(page, 'Apply the gift card');
}

/** The night whose page is open has no link, so a click on it does nothing. */
async function openNight(page: Page, title: string): Promise<void> {
  await page.getByRole('list', { name: 'Dates' }).getByText(title, { exact: true }).click();
  await page.getByRole('article').first().getByText(title).waitFor();
}

async function leadsByNode(shop: Shop): Promise<number[]> {
  const { nodes } = await shop.operator.ok<Cluster>('GET', '/api/admin/cluster');
  return nodes.sort((a, b) => a.node - b.node).map(({ leads }) => leads);
}

async function validSeats(theatre: Caller, showId: string): Promise<string[]> {
  const tickets = await theatre.ok<DoorTicket[]>('GET', `/api/door/lists/${showId}`);
  return tickets
    .filter(({ status }) => status === 'valid')
    .map(({ seat, transferred }) => `${seat}${transferred ? ' given' : ''}`)
    .sort();
}

test(
  'a guest subscribes, exchanges a night and gives one away, a third is cancelled, a leader dies, and all books agree',
  { timeout: 400_000 },
  async () => {
    const { inbox, mail } = await openInbox();
    const shop = await openShop({
      withPage: true,
      nodes: 3,
      production: true,
      settings: { ...settings, ...mail },
    });
    const { ledger, webhooks } = shop.stripe;
    const leads = await leadsByNode(shop);
    const doomed = leads.indexOf(Math.max(...leads));
    const [victim, survivor] = [shop.node(doomed), shop.node(doomed + 1)];
    const theatre = (await openTheatre(shop)).at(survivor);

    // Six nights cost 30.00 each, or 160.00 as a season. Seat 1 is sold on one of them.
    const nights: string[] = [];
    for (const [night, title] of plays.entries())
      nights.push(await publish(theatre, title, 11 + night, 30));
    const gala = await publish(theatre, 'Gala', 20, 45);
    await theatre.ok('PUT', `/api/seasons/${season_id}`, {
      name: 'Autumn season',
      showIds: nights,
      prices: [{ category: 'Stalls', price: 160 }],
    });
    const { firstTicketId } = await theatre.ok<Schemas['SeatPlan']>(
      'GET',
      `/api/shows/${nights[5]}/plan`,
    );
    await theatre.ok('POST', '/api/box-office/sales', {
      showId: nights[5],
      items: [{ category: 'Stalls', ticketIds: [firstTicketId] }],
      payment: 'cash',
    });

    // An aunt buys a gift card of 50.00.
    const aunt = await arrive(shop, survivor, 'aunt');
    await aunt.goto('/');
    await sees(aunt.page, 'Season ticket for 6 dates');
    await inspect(aunt.page, 'subscriber-storefront');
    await follow(aunt.page, 'Buy a gift card');
    await fill(aunt.page, { Amount: '50', 'Your name': 'Edda Berg', 'E-mail': aunt.email });
    await press(aunt.page, 'Continue to the payment');
    await pay(aunt.page, card_numbers.visa, 'Pay €50.00');
    const code = await aunt.page.getByLabel('Gift card code').inputValue();
    const [download] = await Promise.all([
      aunt.page.waitForEvent('download'),
      follow(aunt.page, 'Download PDF'),
    ]);
    expect(await download.failure()).toBeNull();

    // Åsa chooses two seats that are free on all nights, and pays the rest with a card.
    const asa = await arrive(shop, survivor, 'asa', phone);
    const { page } = asa;
    await asa.goto(`/shows/${nights[0]}`);
    await follow(page, 'Autumn season');
    await sees(page, '€180.00 as single tickets');
    await chooseSeats(page, 3, 4);
    await sees(page, 'Row A, seat 1: taken');
    await inspect(page, 'subscriber-season');
    await reserveAsGuest(asa, 'Åsa Berg', 'Reserve 2 tickets for €320.00');
    await useGiftCard(page, code.toLowerCase());
    await sees(page, '€50.00 is used, and €0.00 stays on it.');
    await inspect(page, 'subscriber-pay');
    await pay(page, card_numbers.threeDSecure2Required, 'Pay €270.00');

    // During her bank's challenge, all parts are prepared. Then the busiest leader dies.
    const challenge = page.getByRole('dialog', { name: '3-D Secure' });
    await challenge.waitFor();
    expect((await leadsByNode(shop))[doomed]).toBeGreaterThan(0);
    await victim.kill();
    await challenge.getByRole('button', { name: 'Complete' }).click();
    await page.getByText('The tickets are yours').waitFor({ timeout: 90_000 });
    await page.getByRole('heading', { level: 1, name: 'Autumn season' }).waitFor();
    await expect.poll(() => page.getByRole('article').first().textContent()).toContain('€320.00');
    await page.reload();
    await openNight(page, 'Faust');
    await page.getByRole('img', { name: 'QR code for Faust' }).first().waitFor();
    await inspect(page, 'subscriber-paid');
    expect(codesIn((await inbox.take(asa.email, /^Your tickets/)).pdf)).toHaveLength(12);

    const saleOf = (orderId: string): Promise<Sale> =>
      theatre.ok('GET', `/api/orders/${orderId}/payment`);
    const sales = await Promise.all(
      (await saleOf(orderOn(page))).season?.orderIds.map(saleOf) ?? [],
    );
    const [faust = 0, , medea = 0] = nights.map((night) =>
      cents(sales.find(({ showId }) => showId === night)?.total ?? 0),
    );
    expect(sum(sales.map(({ total }) => cents(total)))).toBe(32_000);
    for (const { total } of sales) expect(Math.abs(cents(total) - 32_000 / 6)).toBeLessThan(2);

    // She exchanges Faust for the gala, which costs 90.00 and a fee of 2.00.
    const difference = 9_000 + 200 - faust;
    await press(page, 'Exchange tickets');
    await page.getByLabel('Exchange for').selectOption(gala);
    await inspect(page, 'subscriber-exchange');
    await press(page, 'Choose the new tickets');
    await sees(page, 'You are exchanging 2 tickets');
    await chooseSeats(page, 5, 6);
    await inspect(page, 'subscriber-exchange-seats');
    await press(page, 'Reserve, and see the difference');
    await sees(page, 'Exchange fee');
    await inspect(page, 'subscriber-difference');
    await pay(page, card_numbers.visa, `Exchange and pay ${euros(difference)}`);
    await page.getByRole('img', { name: 'QR code for Gala' }).first().waitFor();
    await expect
      .poll(() => amountsOn(page))
      .toBe(
        `Total€90.00Your old tickets-${euros(faust)}Kept as a fee€2.00Paid online${euros(difference)}`,
      );
    await page.getByRole('link', { name: /^Faust · / }).click();
    await sees(page, '2 tickets were exchanged');
    await page.getByRole('link', { name: /^Gala · / }).waitFor();
    await page.getByRole('list', { name: 'Dates' }).getByText('Exchanged').waitFor();
    await page.getByRole('link', { name: /^Credit note/ }).waitFor();
    await inspect(page, 'subscriber-exchanged');

    // The node comes back. She gives Hamlet to a friend, and the theatre cancels Medea.
    await shop.resume(victim);
    await openNight(page, 'Hamlet');
    await page.getByRole('img', { name: 'QR code for Hamlet' }).first().waitFor();
    await page.getByRole('button', { name: 'Give away' }).first().click();
    await page.getByLabel(/^Also give/).check();
    await press(page, 'Create the link');
    const [, token] = (await page.getByLabel('Link', { exact: true }).inputValue()).split(
      '#token=',
    );
    await (await shop.person()).at(victim).ok('POST', '/api/gifts/accept', { token });
    await theatre.ok('POST', `/api/shows/${nights[2]}/cancel`);

    // Medea's money fills the gift card first, and only the rest goes back through Stripe.
    const charged = 5_000 + 27_000 + difference;
    const refunded = medea - 5_000;
    await expect.poll(() => ledger.kept()).toBe(charged - refunded);
    await openNight(page, 'Medea');
    await sees(page, 'Anything you paid goes back to you.');
    await inspect(page, 'subscriber-cancelled');
    await aunt.page.reload();
    await sees(aunt.page, '€50.00 was spent. €50.00 of it came back.');
    await inspect(aunt.page, 'subscriber-gift-card');
    expect(await theatre.ok('GET', '/api/seller/gift-cards')).toMatchObject({ outstanding: 50 });

    // The tickets.
    const seats = await Promise.all([...nights, gala].map((show) => validSeats(theatre, show)));
    expect(seats).toEqual([
      [],
      ['3 given', '4 given'],
      [],
      ['3', '4'],
      ['3', '4'],
      ['1', '3', '4'],
      ['5', '6'],
    ]);

    // The invoices: the season, the gala and the counter's ticket, less Faust and Medea. A gift card has none.
    const documents = async (): Promise<number[][]> => {
      const all = await theatre.ok<Schemas['Invoice'][]>(
        'GET',
        `/api/seller/invoices?from=${inDays(-1)}&to=${inDays(1)}`,
      );
      return ['invoice', 'credit_note'].map((wanted) => {
        const totals = all
          .filter(({ kind }) => kind === wanted)
          .map(({ total }) => Math.abs(cents(total)));
        return [totals.length, sum(totals)];
      });
    };
    const [invoiced, credited] = [32_000 + 9_000 + 3_000, faust - 200 + medea];
    await expect.poll(documents).toEqual([
      [8, invoiced],
      [2, credited],
    ]);

    // The stand-in and hledger. Stripe and the till hold what is invoiced and what the gift card is owed.
    expect([ledger.balance.sum('charge'), ledger.balance.sum('refund')]).toEqual([
      charged,
      -refunded,
    ]);
    expect(ledger.kept() + 3_000).toBe(invoiced - credited + 5_000);
    await expect.poll(() => webhooks.pending).toBe(0);
    await expectReconciled(shop);
    const journal = await exportJournal(victim.url);
    const balances = {
      'assets:gateway': ledger.balance.earned,
      'assets:gateway:charges': charged,
      'assets:gateway:refunds': -refunded,
      'assets:clearing': 0,
      'liabilities:gift_cards': -5_000,
      'liabilities:owed': 0,
      'liabilities:takings': -(invoiced - credited - 3_000),
      'liabilities:counter_takings': -3_000,
    };
    expect(hledgerObjections(journal, balances)).toBe('');
    expect([aunt, asa].flatMap(({ problems }) => problems)).toEqual([]);

    await Promise.all(shop.nodes.map((node) => node.kill()));
    const verified = spawnSync(shopBinary(), ['verify', shop.node().data], { encoding: 'utf8' });
    expect(verified.status, verified.stdout + verified.stderr).toBe(0);
  },
);

test('a guest pays for two shows at once after a third has closed, and returns a ticket for a gift card', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ withPage: true, settings: { ...settings, ...mail } });
  const theatre = await openTheatre(shop);
  const shows = [
    await publish(theatre, 'Faust', 11, 20),
    await publish(theatre, 'Hamlet', 12, 30),
    await publish(theatre, 'Medea', 13, 25),
  ];
  const kim = await arrive(shop, shop.node(), 'kim');
  const { page } = kim;

  // Kim types a name and an address once.
  await kim.goto(`/shows/${shows[0]}`);
  await chooseSeats(page, 1);
  await reserveAsGuest(kim, 'Kim Lee', 'Reserve 1 ticket for €20.00');
  await sees(page, 'Use a gift card');
  await inspect(page, 'basket-order');
  for (const [title, price] of Object.entries({ Hamlet: '€30.00', Medea: '€25.00' })) {
    await follow(page, 'Add another show');
    await follow(page, title);
    await chooseSeats(page, 2);
    await press(page, `Reserve 1 ticket for ${price}`);
    await page.getByRole('heading', { name: 'Your basket' }).waitFor();
  }
  await page.getByRole('link', { name: 'Basket (3)' }).waitFor();
  await useGiftCard(page, 'ABCD-EFGH-JKMN-PQRS');
  await expect
    .poll(() => page.getByLabel('Gift card code').getAttribute('aria-invalid'))
    .toBe('true');
  await inspect(page, 'basket');
  await press(page, 'Use a gift card');

  // Medea's sale closes. Kim removes its order, and the others stay.
  await theatre.ok('POST', `/api/shows/${shows[2]}/stop`);
  await page.reload();
  await press(page, 'Remove Medea');
  await page.setViewportSize(phone.viewport);
  await inspect(page, 'basket-remove');
  await press(page, 'Yes, let it go');
  await pay(page, card_numbers.chargeDeclined, 'Pay €50.00');
  await sees(page, 'The payment did not go through');
  await pay(page, card_numbers.threeDSecure2Required, 'Pay €50.00');
  await page.getByRole('button', { name: 'Fail' }).click();
  await sees(page, 'The payment did not go through');
  await pay(page, through_bank, 'Pay €50.00');
  await page.getByRole('button', { name: 'Approve' }).click();
  await page.getByRole('button', { name: 'Approve' }).waitFor({ state: 'detached' });
  await follow(page, 'Back to the shop');
  await sees(page, 'The tickets are yours');
  await expect.poll(() => amountsOn(page)).toBe('Total€50.00Paid online€50.00');
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('link', { name: /^Download PDF: Hamlet/ }).click(),
  ]);
  expect(file.suggestedFilename()).toMatch(/hamlet/i);
  await inspect(page, 'basket-paid');
  expect(
    [...shop.stripe.ledger.charges.values()].filter(({ paid }) => paid).map(({ amount }) => amount),
  ).toEqual([5_000]);
  expect(codesIn((await inbox.take(kim.email, /^Your tickets/)).pdf)).toHaveLength(2);
  expect(await Promise.all(shows.map((show) => validSeats(theatre, show)))).toEqual([
    ['1'],
    ['2'],
    [],
  ]);

  await follow(page, 'Hamlet');
  await press(page, 'Return for a refund');
  const returned = page.url();
  await page.getByLabel('As a gift card').check();
  await inspect(page, 'basket-return');
  await press(page, 'Return the ticket');
  await page.getByRole('heading', { name: 'Gift card of €30.00' }).waitFor();
  const code = await page.getByLabel('Gift card code').inputValue();
  await page.goto(returned);
  await sees(page, '1 ticket was returned for a gift card');
  await page.getByRole('link', { name: 'Gift card', exact: true }).waitFor();
  await kim.goto('/gift-cards');
  await fill(page, { 'Gift card code': code });
  await press(page, 'Check the balance');
  await sees(page, 'Balance: €30.00');
  expect(shop.stripe.ledger.kept()).toBe(5_000);
  expect(kim.problems).toEqual([]);
});

test('a holder renews by a link and returns the season whole, and exchanges an old night for a cheaper one', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ withPage: true, settings: { ...settings, ...mail } });
  const theatre = await openTheatre(shop);
  const shows: string[] = [];
  for (const [night, title] of plays.slice(0, 4).entries())
    shows.push(await publish(theatre, title, 11 + night, 30));
  const matinee = await publish(theatre, 'Matinee', 20, 10);
  const next_id = season_id.replace(/.$/, 'b');
  const prices = [{ category: 'Stalls', price: 50 }];
  const { sellerId } = await theatre.ok<Schemas['Season']>('PUT', `/api/seasons/${season_id}`, {
    name: 'Autumn season',
    showIds: shows.slice(0, 2),
    prices,
  });
  await theatre.ok('PUT', `/api/seasons/${next_id}`, {
    name: 'Spring season',
    showIds: shows.slice(2),
    prices,
    onSale: false,
  });

  const ben = await arrive(shop, shop.node(), 'ben');
  const { page } = ben;
  await ben.signUpByForm();
  await ben.goto(`/sellers/${sellerId}/seasons/${season_id}`);
  await fill(page, { 'Number of tickets: Stalls': '1' });
  await inspect(page, 'renewal-season');
  await press(page, 'Reserve 1 ticket for €50.00');
  await pay(page, card_numbers.visa, 'Pay €50.00');
  await sees(page, 'The ticket is yours');
  const autumn = page.url();
  const seat = await validSeats(theatre, shows[0] ?? '');

  const renewal = { from: season_id, payBy: inDays(14) };
  expect(await theatre.ok('POST', `/api/seasons/${next_id}/renewals`, renewal)).toMatchObject({
    reserved: 1,
    failed: [],
  });
  const { text } = await inbox.take(ben.email, /^Renew your season/);
  await ben.goto(/example(\/orders\/\S+)/.exec(text)?.[1] ?? '');
  await page.getByRole('heading', { level: 1, name: 'Spring season' }).waitFor();
  await sees(page, 'To pay');
  await inspect(page, 'renewal');
  await pay(page, card_numbers.visa, 'Pay €50.00');
  await sees(page, 'The ticket is yours');
  expect(await validSeats(theatre, shows[3] ?? '')).toEqual(seat);
  await press(page, 'Return the whole season ticket');
  await sees(page, 'You return 2 tickets. You get €50.00 back.');
  await inspect(page, 'renewal-return');
  expect(await page.getByRole('button', { name: 'Return for a refund' }).count()).toBe(0);
  await press(page, 'Return all dates');
  await sees(page, 'This ticket is no longer valid');
  await sees(page, 'The season ticket was returned. You get €50.00 back.');
  await expect.poll(() => shop.stripe.ledger.kept()).toBe(5_000);

  const refund = await inbox.take(ben.email, /^Refund/);
  await ben.goto(/example(\/orders\/\S+)/.exec(refund.text)?.[1] ?? '');
  await page.getByRole('heading', { name: 'Your refund' }).waitFor();
  await page.getByRole('link', { name: 'Nora', exact: true }).waitFor();
  expect(await amountsOn(page)).toBe('Returned tickets€50.00Goes back to you€50.00');
  expect(await page.getByRole('main').getByRole('alert').count()).toBe(0);
  await inspect(page, 'renewal-refund');

  // A night is worth 25.00. The matinee costs 10.00, and the fee is 1.00.
  await page.goto(autumn);
  await press(page, 'Exchange tickets');
  await page.getByLabel('Exchange for').selectOption(matinee);
  await press(page, 'Choose the new tickets');
  await fill(page, { 'Number of tickets: Stalls': '1' });
  await press(page, 'Reserve, and see the difference');
  await sees(page, 'Goes back to you');
  await inspect(page, 'renewal-cheaper');
  await press(page, 'Confirm the exchange');
  await page.getByRole('img', { name: 'QR code for Matinee' }).waitFor();
  await expect.poll(() => shop.stripe.ledger.kept()).toBe(5_000 - 1_400);
  await page.goto(autumn);
  await sees(page, '1 ticket was exchanged');
  await page.getByRole('link', { name: /^Credit note/ }).waitFor();
  await sees(page, '€24.00 was credited for the exchange. €14.00 of it was refunded.');
  await inspect(page, 'renewal-exchanged');
  await ben.goto('/my-tickets');
  await page
    .getByRole('listitem')
    .filter({ hasText: 'Season: \u2068Autumn season' })
    .filter({ hasText: 'Exchanged' })
    .waitFor();
  expect(ben.problems).toEqual([]);
});
