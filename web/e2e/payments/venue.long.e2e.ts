// A theatre's own shop in Chromium: a school, a caller and a festival. Then all its books agree.
// The stand-in charges 2.9% and 0.30 for a payment.
import { execFileSync } from 'node:child_process';
import type { Browser, Page } from 'playwright-core';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import type { Pass, Sale, Schemas } from '../../src/lib/schema';
import { card_numbers, interceptStripe } from '../stripe/inBrowser';
import { openBrowser, Visitor } from '../support/browser';
import { newEmail } from '../support/client';
import { exportJournal, hledgerObjections } from '../support/hledger';
import { inspect } from '../support/inspect';
import { codesIn, Inbox } from '../support/mail';
import { roomy } from '../support/node';
import { chooseShow, enterInvoiceDetails, fill, openTab, press, sees } from '../support/season';
import { approve, expectReconciled, quick } from './scene';
import { Caller, Shop } from './shop';

let browser: Browser;
let inbox: Inbox;
let shop: Shop;
let office: Visitor;
let theatre: Caller;

const phone = { viewport: { width: 390, height: 844 } };
const inHours = (hours: number) =>
  new Date(Date.now() + hours * 3_600_000).toISOString().slice(0, 16);
const linkIn = ({ text }: { text: string }) => /example(\/\S+#\S+)/.exec(text)?.[1] ?? '';

beforeAll(async () => {
  [browser, inbox] = await Promise.all([openBrowser(), Inbox.start()]);
  const mail = inbox
    .args()
    .filter((each) => each !== '--set')
    .map((each) => each.split('=') as [string, string]);
  const settings = {
    ...quick,
    ...roomy,
    ...Object.fromEntries(mail),
    'payments.currency': 'eur',
    'payments.invoice_every': '100ms',
    'payments.payout_every': '1s',
  };
  shop = await Shop.open({ withPage: true, production: true, settings, stripe: { funds: 0 } });
  office = await Visitor.arrive(browser, shop.node().url, newEmail('owner'));
  await office.signUpByForm();
  theatre = new Caller(office.url, {
    Cookie: (await office.context.cookies())
      .map(({ name, value }) => `${name}=${value}`)
      .join('; '),
  });
  await approve(shop, theatre);
  await shop.restart({ settings: { 'accounts.single_venue': true } });
  return async () => {
    await Promise.all([browser.close(), shop.close()]);
    inbox.stop();
  };
});

async function arrive(name: string): Promise<Visitor> {
  const visitor = await Visitor.arrive(browser, shop.node().url, newEmail(name), phone);
  onTestFinished(() => visitor.leave());
  await interceptStripe(visitor.context, shop.stripe.ledger);
  return visitor;
}

async function publish(form: object): Promise<string> {
  const { id } = await theatre.ok('POST', '/api/shows', {
    venue: 'Main Stage',
    timeZone: 'UTC',
    taxRate: 7,
    ...form,
  });
  return (await theatre.ok('POST', `/api/shows/${id}/publish`)).id;
}

async function startReservation(page: Page, count: number): Promise<void> {
  await office.goto('/box-office');
  await chooseShow(page, 'Faust');
  await fill(page, { 'Number of tickets: Stalls': `${count}` });
  await page.getByRole('radio', { name: 'Pay later' }).check();
}

async function recordPayment(page: Page, way: string): Promise<void> {
  await press(page, 'Record a payment…');
  await page.getByLabel('Paid by').selectOption(way);
  await press(page, 'Record the payment');
  await inspect(page, 'venue-receipt');
  await press(page, 'Yes, it has arrived');
  await page.getByRole('link', { name: 'Print tickets' }).waitFor();
}

async function search(page: Page, text: string): Promise<void> {
  await office.goto('/office');
  await page.getByRole('searchbox').fill(text);
  await page.keyboard.press('Enter');
}

test('a school books 60 seats and pays by transfer', async () => {
  const { page } = office;
  await office.goto('/invoices');
  await enterInvoiceDetails(page);
  await fill(page, { 'Account holder': 'Town Theatre Ltd', IBAN: 'DE89 3704 0044 0532 0130 01' });
  await press(page, 'Save the bank account');
  await sees(page, 'The IBAN is not valid');
  await fill(page, { IBAN: 'DE89 3704 0044 0532 0130 00' });
  await press(page, 'Save the bank account');
  await sees(page, 'Remove the bank account');
  await publish({
    title: 'Faust',
    startsAt: inHours(900),
    categories: [{ name: 'Stalls', price: 10.7, capacity: 200 }],
  });

  const teacher = await arrive('teacher');
  await startReservation(page, 60);
  await page.getByLabel('Issue the invoice now').check();
  await fill(page, {
    Name: 'Hill School',
    'E-mail': teacher.email,
    'Postal address': '2 Hill Road\n53113 Bonn',
  });
  await page.getByLabel('Country').selectOption('Germany');
  await inspect(page, 'venue-reserve');
  await press(page, 'Reserve 60 tickets for €642.00');
  await sees(page, /^Reserved as order/);
  await inspect(page, 'venue-reserved');

  await teacher.goto(linkIn(await inbox.take(teacher.email, /^Your reservation/)));
  await teacher.page.getByRole('link', { name: /^Invoice / }).waitFor();
  const reference = await teacher.page.getByLabel('Payment reference').inputValue();
  const picture = await teacher.page
    .getByRole('img', { name: 'QR code for your banking app' })
    .screenshot();
  expect(
    execFileSync('zbarimg', ['--quiet', '--raw', '--nodbus', 'png:-'], {
      input: picture,
      encoding: 'utf8',
    }),
  ).toBe(
    `BCD\n002\n1\nSCT\n\nTown Theatre Ltd\nDE89370400440532013000\nEUR642.00\n\n${reference.replaceAll(' ', '')}\n`,
  );
  expect(await teacher.page.getByRole('img', { name: /^QR code for Faust/ }).count()).toBe(0);
  await inspect(teacher.page, 'venue-transfer');

  await search(page, reference);
  await recordPayment(page, 'Bank transfer');
  await teacher.page.reload();
  await sees(teacher.page, 'The tickets are yours');
  await inbox.take(teacher.email, /^Your tickets/);
});

test('a caller reserves and pays on collection', async () => {
  const { page } = office;
  await startReservation(page, 2);
  await fill(page, { Name: 'Kim Lee' });
  await press(page, 'Reserve 2 tickets for €21.40');
  await press(page, 'Next customer');
  await page
    .getByRole('row', { name: /Kim Lee/ })
    .getByRole('link')
    .click();
  await recordPayment(page, 'Cash');
  await inspect(page, 'venue-collected');
});

test('a festival sells a named three-day pass with a T-shirt and a donation', async () => {
  const { page } = office;
  const show = await publish({
    title: 'Summer Days',
    startsAt: inHours(-1),
    endsAt: inHours(60),
    saleClosesAt: inHours(60),
    categories: [{ name: 'Pass', price: 107, capacity: 500 }],
  });
  await office.goto(`/shows/${show}/manage?tab=prices`);
  await page.getByText('Sale window and entry').click();
  await page.getByLabel('Admits').selectOption('Once a day');
  await press(page, 'Save changes');
  await sees(page, 'Saved.');
  await inspect(page, 'venue-types');
  await openTab(page, 'Extras and questions');
  for (const name of [
    'Add an extra',
    'Add a donation',
    'Ask for names',
    'Ask for a consent to news',
  ])
    await press(page, name);
  const [shirt, fund] = [
    page.getByRole('group', { name: 'Extra 1' }),
    page.getByRole('group', { name: 'Donation' }),
  ];
  for (const [label, text] of Object.entries({
    Name: 'T-shirt',
    Price: '23.80',
    Quota: '50',
    'Tax rate': '19',
  }))
    await shirt.getByLabel(label, { exact: true }).fill(text);
  await fund.getByLabel('Name').fill('Stage fund');
  await press(page, 'Save changes');
  await sees(page, 'Saved.');
  await inspect(page, 'venue-extras');

  const fan = await arrive('fan');
  await fan.goto(`/shows/${show}`);
  await fill(fan.page, {
    'Number of tickets: Pass': '2',
    'Quantity: T-shirt': '1',
    'Stage fund': '10',
  });
  expect(await fan.page.getByLabel('Send me news by e-mail').isChecked()).toBe(false);
  const nameOn = (ticket: number) =>
    fan.page.getByRole('group', { name: `Ticket ${ticket}: Pass` }).getByLabel('Name');
  await nameOn(1).fill('Zoë Müller');
  await press(fan.page, 'Continue as a guest');
  await fill(fan.page, { 'Your name': 'Zoë Müller', 'E-mail': fan.email });
  await press(fan.page, 'Reserve 2 tickets for €247.80');
  await expect.poll(() => nameOn(2).getAttribute('aria-invalid')).toBe('true');
  await inspect(fan.page, 'venue-checkout');
  await nameOn(2).fill('Åsa Berg');
  await press(fan.page, 'Reserve 2 tickets for €247.80');
  await fan.page.getByLabel('Card number').fill(card_numbers.visa);
  await press(fan.page, 'Pay €247.80');
  await sees(fan.page, 'Admits one person, once a day.');
  await sees(fan.page, 'Name: Åsa Berg');
  await fan.page.getByLabel('Ticket codes').getByText('Åsa Berg').waitFor();
  await inspect(fan.page, 'venue-pass');

  const [code = ''] = codesIn((await inbox.take(fan.email, /^Your tickets/)).pdf);
  const { token } = await theatre.ok<{ token: string }>('POST', '/api/staff-links', {
    label: 'Gate',
    showId: show,
  });
  const gate = await arrive('gate');
  await gate.goto(`/door?show=${show}#${token}`);
  await fill(gate.page, { 'Ticket code': code });
  await press(gate.page, 'Check');
  await sees(gate.page, '1 × T-shirt');
  await sees(gate.page, 'Zoë Müller');
  await inspect(gate.page, 'venue-door');
  expect(await gate.page.getByRole('checkbox', { name: /Åsa Berg/ }).isChecked()).toBe(true);
  await press(gate.page, 'Admit 1 more');
  await sees(gate.page, '1 more person is admitted');
  expect(
    (await theatre.ok<Pass[]>('GET', `/api/door/lists/${show}`)).map(({ status }) => status),
  ).toEqual(['admitted', 'admitted']);
});

test('hledger, the tax report, the cash report and the payouts agree to the cent', async () => {
  const { balance } = shop.stripe.ledger;
  balance.payOut();
  await expectReconciled(shop);
  const period = `from=${inHours(-48).slice(0, 10)}&to=${inHours(48).slice(0, 10)}`;
  await expect
    .poll(() => theatre.ok('GET', `/api/seller/tax-report?${period}`))
    .toMatchObject({
      pending: false,
      live: [
        { taxRate: 7, net: 820, tax: 57.4 },
        { taxRate: 19, net: 20, tax: 3.8 },
      ],
      donations: { live: 10 },
    });
  const cash = await theatre.ok<Schemas['CashReport']>('GET', `/api/box-office/report?${period}`);
  expect(Object.fromEntries(cash.live.map(({ payment, net }) => [payment, net]))).toEqual({
    cash: 21.4,
    transfer: 642,
  });
  expect([balance.fees, -balance.sum('payout')]).toEqual([749, 24_031]);
  const journal = await exportJournal(shop.node().url);
  const balances = {
    income: -85_000,
    liabilities: -6_120,
    expenses: 749,
    'assets:bank': 24_031,
    'assets:gateway': 0,
    'assets:counter_sales': 66_340,
    'assets:open_invoices': 0,
  };
  expect(hledgerObjections(journal, balances)).toBe('');
  const statement = execFileSync('hledger', ['--file', '-', 'incomestatement'], {
    input: journal,
    encoding: 'utf8',
  });
  expect(statement).toMatch(/Net:\s+\|\|\s+842\.51 EUR/);

  const { live: months } = await theatre.ok<Schemas['Books']>('GET', '/api/seller/books');
  const sums = (['income', 'tax', 'gatewayFees', 'paidToBank'] as const).map((name) =>
    months.reduce((sum, month) => sum + Math.round((month[name] ?? 0) * 100), 0),
  );
  expect(sums).toEqual([85_000, 6_120, 749, 24_031]);
  await office.goto('/sales');
  await sees(office.page, '€240.31');
  await inspect(office.page, 'venue-books');
  await office.goto('/invoices');
  await sees(office.page, 'Donations, which have no tax: €10.00');
  await inspect(office.page, 'venue-tax');
});

test('after the payout, a cancellation says what to top up', async () => {
  const [{ orderId, showId } = {}] = await theatre.ok<Sale[]>('POST', '/api/seller/orders/search', {
    text: 'Zoë Müller',
  });
  const sale = () => theatre.ok<Sale>('GET', `/api/orders/${orderId}/payment`);
  await theatre.ok('POST', `/api/shows/${showId}/cancel`);
  await expect
    .poll(sale)
    .toMatchObject({ owed: 247.8, refunds: [{ status: 'pending', awaitsFunds: true }] });
  await office.goto(`/office/orders/${orderId}`);
  await sees(office.page, 'The shop’s balance at Stripe is too low for it.');
  await expect.poll(() => shop.metric('usher_refunds_awaiting_funds')).toBe(247.8);
  shop.stripe.ledger.balance.topUp(24_780);
  await expect.poll(sale).toMatchObject({ owed: 0, refunded: 247.8 });
});
