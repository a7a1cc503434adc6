// A theatre's season, using only the pages of a --production node in front of the Stripe stand-in.
// SHOTS=1 saves pictures in screenshots/. All amounts are in cents.
import { execFileSync } from 'node:child_process';
import type { Locator, Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { with_payouts } from './payments/parties';
import { expectReconciled, openShop } from './payments/scene';
import { card_numbers, interceptStripe } from './stripe/inBrowser';
import { openBrowser, Visitor } from './support/browser';
import { newEmail, password } from './support/client';
import { exportJournal, hledgerObjections } from './support/hledger';
import { inspect } from './support/inspect';
import { operator_token } from './support/node';
import { samplePlan } from './support/samplePlan';
import { chooseSeats, chooseShow, enterInvoiceDetails, enterTwelveNights, fill, goTo, openTab, press, sees } from './support/season';

// What is typed. The tax is included in the prices, and the booking fee is added to them.
const prices = { 'Parkett vorne': 3490, 'Parkett mitte': 2850, 'Parkett hinten': 1990, 'Balkon vorne': 2400, 'Balkon hinten': 1450 };
const [tax_percent, booking_fee, members_percent_off, resale_price, commission_percent] = [7, 150, 20, 2590, 5];

// What follows from it, by the rules of docs/reference/invoices.md and docs/reference/ledger.md.
const taxIn = (total: number): number => Math.round((total * tax_percent) / (100 + tax_percent));
const commissionOn = (total: number): number => Math.floor((total * commission_percent) / 100);
const members_discount = (prices['Parkett vorne'] * members_percent_off) / 100;
const online = { kept: 2 * (prices['Parkett vorne'] - members_discount + booking_fee), cancelled: prices['Parkett vorne'] + booking_fee };
const cash = { kept: 3 * (prices['Parkett hinten'] + booking_fee), cancelled: 2 * (prices['Balkon vorne'] + booking_fee) };
const payouts = { theatre: online.kept - commissionOn(online.kept), reseller: resale_price - commissionOn(resale_price) };

const [first_night, second_night, postponed_night] = ['Thu, Sep 5, 2047, 7:30 PM', 'Fri, Sep 6, 2047, 7:30 PM', 'Sun, Sep 29, 2047, 7:30 PM'];
// Small windows cost the least to run.
const phone = { viewport: { width: 390, height: 600 } };
const day_ms = 86_400_000;

const typed = (cents: number): string => (cents / 100).toFixed(2);
const euros = (cents: number): string => `${cents < 0 ? '-' : ''}€${typed(Math.abs(cents))}`;
const netTaxAndTotal = (total: number, tax = taxIn(total)): string[] => [total - tax, tax, total].map(euros);

const follow = (page: Page, name: string): Promise<void> => page.getByRole('link', { name, exact: true }).click();
const region = (page: Page, name: string): Locator => page.getByRole('region', { name, exact: true });
const buttons = (page: Page, name: RegExp): Promise<string[]> => page.getByRole('main').getByRole('button', { name }).allTextContents();
const figures = (scope: Locator): Promise<string[]> => scope.getByRole('definition').allTextContents();

/** The cells of a table's rows, with its head first. */
const cellsOf = (table: Locator): Promise<string[][]> =>
  table.locator('tr').evaluateAll((rows) => rows.map((row) => [...row.children].map((cell) => cell.textContent.replace(/[\u2066-\u2069]/g, ''))));

/** The sum of each column, because a report has more rows if the story runs past midnight. */
async function sumsOf(table: Locator): Promise<Record<string, number>> {
  const [head = [], ...rows] = await cellsOf(table);
  return Object.fromEntries(head.map((name, column) => [name, rows.reduce((sum, row) => sum + Number(row[column]?.replace(/[€.]/g, '')), 0)]));
}

async function reportAroundToday(page: Page): Promise<void> {
  const day = (offset: number): string => new Date(Date.now() + offset * day_ms).toISOString().slice(0, 10);
  await fill(page, { 'First day': day(-2), 'Last day': day(2) });
  await press(page, 'Show the report');
}

async function textOfPdf(link: Locator): Promise<string> {
  const [download] = await Promise.all([link.page().waitForEvent('download'), link.click({ modifiers: ['Alt'] })]);
  return execFileSync('pdftotext', ['-layout', await download.path(), '-'], { encoding: 'utf8' }).replace(/\s+/g, ' ');
}

/** The field has the focus, the error and what was typed. */
async function expectRefused(field: Locator, value: string, error: RegExp): Promise<void> {
  await field.and(field.page().locator('[aria-invalid="true"]:focus')).waitFor();
  expect(await field.inputValue()).toBe(value);
  expect(await field.evaluate((input) => input.getAttribute('aria-describedby')?.split(' ').map((id) => document.getElementById(id)?.textContent).join(' '))).toMatch(error);
}

async function setUpPayouts({ page }: Visitor): Promise<void> {
  await press(page, 'Set up payouts');
  await page.getByRole('button', { name: 'Submit details' }).click();
  await sees(page, 'Payouts are set up');
}

async function openNight(buyer: Visitor, night: string): Promise<void> {
  await buyer.goto('/shows');
  await follow(buyer.page, 'Hamlet');
  await follow(buyer.page, night);
}

async function pay({ page }: Visitor, total: number): Promise<void> {
  await page.getByLabel('Card number').fill(card_numbers.visa);
  await press(page, `Pay ${euros(total)}`);
  await sees(page, /^(The tickets? (is|are)|It is) yours$/);
}

async function sellForCash(page: Page, category: string, count: number, total: number): Promise<void> {
  await page.getByLabel(`Number of tickets: ${category}`).fill(`${count}`);
  await press(page, `Sell ${count} tickets for ${euros(total)}`);
  await sees(page, `Sold. Collect ${euros(total)} in cash.`);
  await press(page, 'Next customer');
}

test('a theatre runs twelve nights, and its invoices, reports, payouts and books agree to the cent', { timeout: 600_000 }, async () => {
  const settings = { ...with_payouts, 'payments.platform_fee_basis_points': 100 * commission_percent, 'payments.currency': 'eur' };
  const [shop, browser] = await Promise.all([openShop({ withPage: true, production: true, settings }), openBrowser()]);
  onTestFinished(() => browser.close());
  const arrive = async (name: string): Promise<Visitor> => {
    const visitor = await Visitor.arrive(browser, shop.node().url, newEmail(name), phone);
    await interceptStripe(visitor.context, shop.stripe.ledger);
    await visitor.page.addInitScript(() => (window.requestIdleCallback = () => 0)); // nothing is fetched ahead
    return visitor;
  };
  const everybody = await Promise.all([arrive('owner'), arrive('editor'), arrive('ann'), arrive('ben'), arrive('operator')]);
  const [owner, editor, ann, ben, operator] = everybody;
  onTestFinished(async ({ task }) => {
    if (task.result?.state === 'fail') for (const { page, email } of everybody) await page.screenshot({ path: `screenshots/failed/season-${email}.png`, fullPage: true });
  });

  // The owner founds the theatre and invites an editor, who signs up on the way in.
  await owner.signUpByForm();
  await shop.confirm(owner);
  await owner.goto('/organisation');
  await fill(owner.page, { 'Name of the new organisation': 'Town Theatre' });
  await press(owner.page, 'Found the organisation');
  await sees(owner.page, 'Waiting for the shop’s approval');
  await fill(owner.page, { 'E-mail': editor.email });
  await press(owner.page, 'Invite');
  await editor.page.goto(await owner.page.getByLabel('Invitation link').inputValue());
  await follow(editor.page, 'Sign up to accept');
  await fill(editor.page, { 'E-mail': editor.email, Password: password });
  await press(editor.page, 'Sign up');
  await shop.confirm(editor);
  await press(editor.page, 'Accept the invitation');
  await goTo(owner.page, 'Sales and payouts');
  await setUpPayouts(owner);
  await goTo(owner.page, 'Invoices');
  await enterInvoiceDetails(owner.page);

  // One form: a bad rate and a date in the past get errors at their fields, and the rest stays.
  await follow(editor.page, 'Create a production');
  await enterTwelveNights(editor.page);
  await fill(editor.page, { 'Tax rate': '107', 'Booking fee': typed(booking_fee) });
  await press(editor.page, 'Create draft');
  await expectRefused(editor.page.getByLabel('Tax rate'), '107', /must be a percentage from 0 to 100/);
  await fill(editor.page, { 'Tax rate': `${tax_percent}` });
  await editor.page.getByLabel(/^Date 3 /).fill('2020-09-07T19:30');
  await press(editor.page, 'Create draft');
  await expectRefused(editor.page.getByLabel(/^Date 3 /), '2020-09-07T19:30', /Date 3 is in the past/);
  await editor.page.getByLabel(/^Date 3 /).fill('2047-09-07T15:00');
  await press(editor.page, 'Create draft');

  // One import, then the house seats and a wheelchair place.
  const plan = samplePlan();
  await editor.page.getByLabel('CSV file').setInputFiles({ name: 'seating-plan.json', mimeType: 'application/json', buffer: plan });
  for (const [category, price] of Object.entries(prices)) await fill(editor.page, { [`Price of ${category}`]: typed(price) });
  await press(editor.page, 'Import 1,057 seats');
  await sees(editor.page, 'Each date has 1,057 seats');
  await chooseSeats(editor.page, 1, 2);
  await press(editor.page, 'Make house seats');
  await sees(editor.page, '2 house seats are set aside.');
  await chooseSeats(editor.page, 12);
  await press(editor.page, 'Set the kind');
  await sees(editor.page, /Seat 1-12 \(Wheelchair place\)/i);

  // Publishing waits for the operator's approval.
  await press(editor.page, 'Publish all dates');
  await editor.page.getByRole('alert').getByRole('link', { name: 'Go to your organisation' }).waitFor();
  await operator.goto('/operator');
  await fill(operator.page, { 'Operator token': operator_token });
  await press(operator.page, 'Open');
  await region(operator.page, 'Organisations').getByRole('button', { name: /^Approve….*Town Theatre/ }).click();
  await region(operator.page, 'Organisations').getByLabel('Reason').fill('Known to us');
  await press(operator.page, 'Approve');
  await sees(operator.page, /^Approved · 2 members/);
  await press(editor.page, 'Publish all dates');
  await sees(editor.page, 'Dates on sale: 12 of 12');
  expect(await buttons(editor.page, /Cancel|Stop/)).toEqual(['Stop selling all dates']);
  expect(await editor.page.getByRole('link', { name: 'Cancellation' }).count()).toBe(0);
  await inspect(editor.page, 'season-manage');

  // The members get a limited code for all dates. One that is too short is refused at its field.
  await goTo(owner.page, 'Promo codes');
  await press(owner.page, 'New promo code…');
  await owner.page.getByLabel('Valid for').selectOption('production');
  await owner.page.getByLabel('Production', { exact: true }).selectOption({ index: 1 });
  await fill(owner.page, { 'Promo code': 'ME', 'Percent off': `${members_percent_off}`, 'Maximum uses': '50' });
  await press(owner.page, 'Create the code');
  await expectRefused(owner.page.getByLabel('Promo code', { exact: true }), 'ME', /must have at least 4 characters/);
  await fill(owner.page, { 'Promo code': 'MEMBERS' });
  await press(owner.page, 'Create the code');
  await sees(owner.page, /^All dates of .Hamlet/);

  // Ann mistypes the code, and then buys two seats for the second night with it.
  await ann.signUpByForm();
  await shop.confirm(ann);
  await ann.goto('/sales');
  await setUpPayouts(ann);
  await openNight(ann, second_night);
  await sees(ann.page, `Prices include ${tax_percent}% VAT and a ${euros(booking_fee)} booking fee.`);
  await press(ann.page, 'Have a promo code?');
  await fill(ann.page, { 'Promo code': 'MEMBRES' });
  await press(ann.page, 'Apply the code');
  await expectRefused(ann.page.getByLabel('Promo code', { exact: true }), 'MEMBRES', /This show has no such code/);
  await fill(ann.page, { 'Promo code': 'members' });
  await press(ann.page, 'Apply the code');
  await sees(ann.page, /^Code .MEMBERS. is applied/);
  await ann.page.getByLabel('Number of tickets: Parkett vorne').fill('2');
  await press(ann.page, `Reserve 2 tickets for ${euros(online.kept)}`);
  await ann.page.getByText('Billing address (optional)').click();
  await fill(ann.page, { 'Name or company': 'Ann Example', Address: '2 Park Lane' });
  await pay(ann, online.kept);

  // Ben cannot have a house seat on the first night, and chooses the wheelchair place.
  await ben.signUpByForm();
  await openNight(ben, first_night);
  const front_seats = plan.toString().match(/"category":\s*"Parkett vorne"/g)?.length ?? NaN;
  await sees(ben.page, `Best available seats · ${front_seats - 2} left`);
  await sees(ben.page, 'Wheelchair or companion places among them: 1.');
  await chooseSeats(ben.page, 12);
  await sees(ben.page, /Seat 1-1: taken/i);
  await inspect(ben.page, 'season-buying');
  await press(ben.page, `Reserve 1 ticket for ${euros(online.cancelled)}`);
  await pay(ben, online.cancelled);
  const bensFirstOrder = ben.page.url();

  // The box office sells both nights for cash, and gives a house seat to a critic.
  await goTo(owner.page, 'Box office');
  await chooseShow(owner.page, first_night);
  await sellForCash(owner.page, 'Balkon vorne', 2, cash.cancelled);
  await chooseShow(owner.page, second_night);
  await sellForCash(owner.page, 'Parkett hinten', 3, cash.kept);
  await chooseSeats(owner.page, 1);
  await sees(owner.page, 'House seat');
  await owner.page.getByRole('radio', { name: 'Complimentary' }).check();
  await press(owner.page, 'Issue 1 complimentary ticket');
  await sees(owner.page, 'The tickets are issued. There is nothing to collect.');

  // Ann resells one of her seats to Ben.
  await ann.page.getByRole('button', { name: 'Resell', exact: true }).first().click();
  await fill(ann.page, { 'Resale price': typed(resale_price) });
  await press(ann.page, 'Offer for resale');
  await sees(ann.page, 'Offered for resale');
  await ben.goto('/');
  await ben.page.getByRole('article').getByRole('link', { name: /Hamlet/ }).click();
  await press(ben.page, `Buy for ${euros(resale_price)}`);
  await pay(ben, resale_price);

  // The editor postpones the second night and sees the sales, but can neither cancel nor refund.
  await openTab(editor.page, 'Dates and sales');
  await follow(editor.page, second_night);
  await sees(editor.page, 'What you change here applies to this date only');
  await openTab(editor.page, 'Details');
  await fill(editor.page, { Start: '2047-09-29T19:30' });
  await press(editor.page, 'Save changes');
  await sees(editor.page, 'Saved.');
  expect(await buttons(editor.page, /Cancel|Stop/)).toEqual(['Stop selling']);
  expect(await editor.page.getByRole('link', { name: 'Cancellation' }).count()).toBe(0);
  await goTo(editor.page, 'Orders');
  await editor.page.getByRole('rowheader').getByRole('link').first().click();
  await region(editor.page, 'Money').waitFor();
  expect(await buttons(editor.page, /Refund|Void/)).toEqual([]);
  await ben.page.reload();
  await sees(ben.page, postponed_night);

  // The owner renames a category for all dates, and cancels the first night, which refunds Ben.
  await goTo(owner.page, 'My shows');
  await follow(owner.page, 'Hamlet');
  await openTab(owner.page, 'Prices');
  await owner.page.getByRole('group', { name: 'Category 1' }).getByLabel('Name').fill('Parterre');
  await press(owner.page, 'Save changes');
  await sees(owner.page, 'Saved.');
  await openTab(owner.page, 'Dates and sales');
  await follow(owner.page, first_night);
  await openTab(owner.page, 'Cancellation');
  await press(owner.page, 'Cancel the show');
  await press(owner.page, 'Yes, cancel the show');
  await sees(owner.page, /^Cancelled$/);
  await ben.page.goto(bensFirstOrder);
  await sees(ben.page, `Refunded: ${euros(online.cancelled)}`);
  await ben.page.getByRole('link', { name: /^Credit note TT-/ }).waitFor();
  await ben.goto('/shows');
  await follow(ben.page, 'Hamlet');
  await sees(ben.page, 'Cancelled');
  const dates = await region(ben.page, 'Dates').getByRole('listitem').allTextContents();
  expect([dates.length, dates[0], dates.at(-1)]).toEqual([12, `${first_night}Cancelled`, `${postponed_night}On salefrom ${euros(prices['Balkon hinten'] + booking_fee)}`]);
  await follow(ben.page, postponed_night);
  await sees(ben.page, `Parterre · ${euros(prices['Parkett vorne'] + booking_fee)}`);

  // The cash for that night is paid back at the counter, and the drawer keeps the other sale.
  await goTo(owner.page, 'Box office');
  await sees(owner.page, `${euros(cash.cancelled)} is still owed to the buyer`);
  await press(owner.page, 'Record as paid back');
  await press(owner.page, 'Yes, it is paid back');
  await sees(owner.page, 'Nobody is owed money.');
  await reportAroundToday(owner.page);
  const drawer = { Orders: 3, Tickets: 6, 'Refunded tickets': 2, Sales: cash.kept + cash.cancelled, Refunds: cash.cancelled, Net: cash.kept };
  await expect.poll(() => sumsOf(region(owner.page, 'Cash report: Real money'))).toMatchObject(drawer);
  expect(await figures(region(owner.page, 'Cash report'))).toEqual([cash.kept, 0].map(euros));
  await inspect(owner.page, 'season-cash');
  await goTo(owner.page, 'Promo codes');
  await sees(owner.page, /^Used: 1 of 50$/);

  // Four sales have invoices, and the cancelled two have credit notes. The gift and the resale have neither.
  await goTo(owner.page, 'Invoices');
  await reportAroundToday(owner.page);
  const taxReport = ['7%', ...netTaxAndTotal(online.kept + cash.kept, taxIn(online.kept) + taxIn(cash.kept)), '4', '2'];
  await expect.poll(async () => (await cellsOf(region(owner.page, 'Tax report: Real money'))).slice(1)).toEqual([taxReport]);
  const list = region(owner.page, 'Documents of the period');
  await expect.poll(() => list.getByRole('link').allTextContents()).toEqual([1, 2, 3, 4, 5, 6].map((number) => `TT-00000${number}`));
  const documents = (await cellsOf(list)).slice(1);
  const numberOf = (total: number): string => documents.find((cells) => cells[1] === euros(total))?.[0] ?? 'none';
  const invoice = (total: number, buyer = ''): string[] => ['Invoice', buyer, '7%', ...netTaxAndTotal(total)];
  const creditNote = (total: number): string[] => [`Credit note for ${numberOf(total)}`, '', '7%', ...netTaxAndTotal(-total, -taxIn(total))];
  const expected = [invoice(online.kept, 'Ann Example'), ...[online.cancelled, cash.kept, cash.cancelled].map((total) => invoice(total)), ...[online.cancelled, cash.cancelled].map(creditNote)];
  expect(documents.map(([, total, , ...rest]) => [...rest, total]).sort()).toEqual(expected.sort());
  await inspect(owner.page, 'season-invoices');

  const pdfOf = (total: number): Promise<string> => textOfPdf(list.getByRole('link', { name: numberOf(total) }));
  const printed = (...amounts: number[]): string => amounts.map((cents) => `${cents < 0 ? '-' : ''}€${typed(Math.abs(cents))}`).join(' ');
  const annsInvoice = await pdfOf(online.kept);
  for (const text of [`Invoice ${numberOf(online.kept)}`, 'Town Theatre Ltd', 'DE123456789', 'Ann Example', '2 Park Lane', 'Tax 7%']) expect(annsInvoice).toContain(text);
  expect(annsInvoice).toContain(`After a discount of ${printed(members_discount)} Includes a booking fee of ${printed(booking_fee)}`);
  expect(annsInvoice).toContain(`Total ${printed(online.kept - taxIn(online.kept), taxIn(online.kept), online.kept)}`);
  const cashCredit = await pdfOf(-cash.cancelled);
  expect(cashCredit).toContain(`Corrects Invoice ${numberOf(cash.cancelled)}`);
  expect(cashCredit).toContain(`Total credited ${printed(cash.cancelled - taxIn(cash.cancelled), taxIn(cash.cancelled), cash.cancelled)}`);

  // The theatre's and Ann's proceeds are held until the operator releases them and runs the payouts.
  const expectBalances = async (balanceOf: (payout: number) => number[]): Promise<void> => {
    for (const [payee, payout] of [[owner, payouts.theatre], [ann, payouts.reseller]] as const) {
      await payee.goto('/sales');
      await expect.poll(() => figures(region(payee.page, 'Your balance'))).toEqual(balanceOf(payout).map(euros));
    }
  };
  await expectBalances((held) => [held, 0, 0]);
  await operator.goto('/operator?tab=money');
  const held = region(operator.page, 'Held proceeds');
  await held.getByRole('button', { name: /^Release early/ }).first().click();
  await held.getByLabel('For all orders of this show').check();
  await held.getByLabel('Reason').fill('Agreed with the theatre');
  for (const name of ['Release', 'Yes, release']) await press(operator.page, name);
  await sees(operator.page, 'No sale is waiting for its release.');
  for (const name of ['Run payouts now', 'Yes, run them']) await press(operator.page, name);
  await sees(operator.page, 'The payout run has finished.');
  await expectBalances((paid) => [0, 0, paid]);
  const statement = { Sales: online.kept + online.cancelled, Fees: commissionOn(online.kept), Refunds: online.cancelled, Net: payouts.theatre, 'Paid out': payouts.theatre, 'Taken at the box office': cash.kept };
  await expect.poll(() => sumsOf(region(owner.page, 'Real money: statements'))).toMatchObject(statement);

  // Stripe has moved the same amounts, and hledger finds them in the shop's books.
  const { ledger, webhooks } = shop.stripe;
  expect([...ledger.accounts.values()].map(({ balance }) => balance)).toEqual([payouts.theatre, payouts.reseller]);
  await expect.poll(() => webhooks.pending).toBe(0);
  await expectReconciled(shop);
  const journal = await exportJournal(shop.node().url);
  const balances = {
    'assets:gateway:charges': online.kept + online.cancelled + resale_price,
    'assets:gateway:refunds': -online.cancelled,
    'assets:gateway:transfers': -payouts.theatre - payouts.reseller,
    'income:commission': -commissionOn(online.kept) - commissionOn(resale_price),
    'assets:counter_sales': cash.kept + cash.cancelled,
    'assets:counter_refunds': -cash.cancelled,
    'liabilities:counter_takings': -cash.kept,
    ...Object.fromEntries(['assets:receivable', ...['counter_owed', 'owed', 'held', 'payable'].map((name) => `liabilities:${name}`)].map((account) => [account, 0])),
  };
  expect(hledgerObjections(journal, balances)).toBe('');
  expect(hledgerObjections(journal, { 'liabilities:counter_takings': 1 - cash.kept })).toContain('balance assertion');

  // The removed editor falls back to an organisation of their own.
  await goTo(owner.page, 'Organisation');
  await press(owner.page, `Remove… ${editor.email}`);
  await inspect(owner.page, 'season-organisation');
  await press(owner.page, 'Remove this member');
  await owner.page.getByRole('region', { name: 'Members' }).getByText(editor.email).waitFor({ state: 'detached' });
  await goTo(editor.page, 'My shows');
  await sees(editor.page, /You are no longer a member of .Town Theatre/);
  await sees(editor.page, 'No shows found');
  expect(await editor.page.getByLabel('Working for').count()).toBe(0);
  expect(everybody.flatMap(({ problems }) => problems)).toEqual([]);
});
