// Buying without an account, in Chromium, against the stand-in for Stripe.
import type { Browser, Page } from 'playwright-core';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { card_numbers, interceptStripe, through_bank } from '../stripe/inBrowser';
import { openBrowser, Visitor } from '../support/browser';
import { newEmail, password } from '../support/client';
import { inspect } from '../support/inspect';
import { is_long_run } from '../support/longRun';
import { codesIn, Inbox } from '../support/mail';
import { operator_token } from '../support/node';
import { quick } from './scene';
import { Caller, Shop } from './shop';

let browser: Browser;
let inbox: Inbox;
let shop: Shop;
let show: string;

beforeAll(async () => {
  [browser, inbox] = await Promise.all([openBrowser(), Inbox.start()]);
  const mail = inbox.args().filter((each) => each !== '--set').map((each) => each.split('=') as [string, string]);
  shop = await Shop.open({ withPage: true, settings: { ...quick, ...Object.fromEntries(mail), 'payments.methods': 'card, paypal', 'log.access': true } });
  await shop.operator.ok('PUT', '/api/admin/shop', { name: 'Stadttheater am Marktplatz', colour: '#ffee00' });
  await shop.operator.ok('PUT', '/api/admin/shop/pages/terms', { text: 'Latecomers wait for the interval.' });
  const seller = await shop.person();
  const form = { title: 'Hamlet', venue: 'Hall', timeZone: 'UTC', startsAt: '2037-06-14T19:30', waitingRoom: 50, categories: [{ name: 'Floor', price: 12.5, capacity: 100 }] };
  show = (await seller.ok('POST', '/api/shows', form)).id;
  await seller.ok('POST', `/api/shows/${show}/publish`);
  return async () => {
    await Promise.all([browser.close(), shop.close()]);
    inbox.stop();
  };
});

async function arrive(): Promise<Visitor> {
  const visitor = await Visitor.arrive(browser, shop.node().url, newEmail('guest'), { viewport: { width: 390, height: 844 } });
  onTestFinished(() => visitor.leave());
  await interceptStripe(visitor.context, shop.stripe.ledger);
  return visitor;
}

async function buyTwo(guest: Visitor, card: string): Promise<void> {
  const { page } = guest;
  await guest.goto(`/shows/${show}`);
  await page.getByRole('button', { name: 'Join as a guest' }).click();
  await page.getByText('It is your turn').waitFor();
  for (let i = 0; i < 2; ++i) await page.getByRole('button', { name: /more/i }).click();
  await page.getByRole('button', { name: 'Continue as a guest' }).click();
  await page.getByLabel('Your name').fill('A. Guest');
  await page.getByLabel('E-mail').fill(guest.email);
  await page.getByRole('button', { name: 'Reserve 2 tickets for $25.00' }).click();
  await page.getByLabel('Card number').fill(card);
  expect(await page.evaluate('standInOptions')).toMatchObject({ amount: 2500, currency: 'usd', allowedPaymentMethodTypes: ['card', 'paypal'] });
  await page.getByRole('button', { name: 'Pay $25.00' }).click();
}

const expectCodes = (page: Page, count: number) => expect.poll(() => page.getByRole('img', { name: /^QR code/ }).count()).toBe(count);
const linkIn = ({ text }: { text: string }) => /example(\/\S+#\S+)/.exec(text)?.[1] ?? '';

test('a guest who never returns from the bank is mailed the tickets and a link that no request or log shows', async () => {
  const guest = await arrive();
  await buyTwo(guest, through_bank);
  await guest.page.getByRole('button', { name: 'Approve' }).click();
  const mail = await inbox.take(guest.email, /^Your tickets/);
  expect(codesIn(mail.pdf)).toHaveLength(2);

  const other = await arrive();
  const { page } = other;
  const addresses: string[] = [];
  page.on('request', (request) => addresses.push(`${request.url()} ${request.headers().referer}`));
  await other.goto(linkIn(mail));
  await expectCodes(page, 2);
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name: 'Download all as PDF' }).click()]);
  expect(file.suggestedFilename()).toMatch(/^tickets-.*\.pdf$/);
  expect([...addresses, page.url(), shop.node().log].join()).not.toContain(linkIn(mail).split('=')[1]);
  await page.getByRole('link', { name: 'The terms of this order' }).click();
  await page.getByText('Latecomers wait').waitFor();
});

test('a guest who comes back undecided stays in the shop, and can go to the bank again', async () => {
  const guest = await arrive();
  const { page } = guest;
  await buyTwo(guest, through_bank);
  await page.getByRole('link', { name: 'Back to the shop' }).click();
  await page.getByRole('button', { name: 'Open the bank’s window' }).click();
  await page.getByRole('button', { name: 'Approve' }).click();
  await page.getByRole('button', { name: 'Approve' }).waitFor({ state: 'detached' });
  await page.getByRole('link', { name: 'Back to the shop' }).click();
  await expectCodes(page, 2);
});

test('support corrects the address, the order joins an account, and both tickets are given on', async () => {
  const [guest, support, owner, friend] = [await arrive(), await arrive(), await arrive(), await arrive()];
  await buyTwo(guest, card_numbers.visa);
  const reference = ((await guest.page.getByText('Door reference').first().textContent()) ?? '').slice(-9);
  const revoked = linkIn(await inbox.take(guest.email, /^Your tickets/));

  await support.goto('/operator?tab=orders');
  await support.page.getByLabel('Operator token').fill(operator_token);
  await support.page.getByRole('button', { name: 'Open' }).click();
  await support.page.getByRole('searchbox').fill(reference);
  await support.page.getByLabel('Reason').fill('The buyer called');
  await support.page.getByRole('button', { name: 'Search' }).click();
  await support.page.getByRole('row', { name: guest.email }).getByRole('link').click();
  await support.page.getByRole('button', { name: 'Correct the contact…' }).click();
  await support.page.getByLabel('New e-mail address').fill(owner.email);
  await support.page.keyboard.press('Enter');
  await inspect(support.page, 'support');
  await support.page.getByRole('button', { name: 'Yes, correct it' }).click();
  const link = linkIn(await inbox.take(owner.email, /^Your tickets/));
  await guest.page.reload();
  await guest.page.getByText('This link no longer works').waitFor();

  await owner.signUpByForm();
  await owner.goto(link);
  await expectCodes(owner.page, 2);
  await owner.page.reload();
  await owner.page.getByRole('button', { name: 'Add it to my account' }).click();
  await owner.page.getByRole('button', { name: 'Resell' }).first().waitFor();
  await owner.goto('/');
  await owner.goto(revoked);
  await owner.page.getByText('This link no longer works').waitFor();
  await owner.page.reload();
  await expectCodes(owner.page, 2);
  await owner.goto('/wallet');
  await owner.page.getByRole('button', { name: 'Give away' }).first().click();
  await owner.page.getByLabel('Also give').check();
  await owner.page.getByLabel('Recipient’s e-mail').fill(friend.email);
  await inspect(owner.page, 'giving');
  await owner.page.getByRole('button', { name: 'Create the link' }).click();

  await friend.goto(linkIn(await inbox.take(friend.email, /^A gift/)));
  await friend.page.getByRole('link', { name: 'Create an account to accept it' }).click();
  await friend.page.getByLabel('E-mail').fill(friend.email);
  await friend.page.getByLabel('Password', { exact: true }).fill(password);
  await friend.page.keyboard.press('Enter');
  await friend.page.getByRole('button', { name: 'Accept the gift' }).waitFor();
  await inspect(friend.page, 'gift');
  await shop.confirm(friend);
  await friend.page.getByRole('button', { name: 'Accept the gift' }).click();
  await expectCodes(friend.page, 2);
});

test('a bad link does not replace a good one, and signing in on request adds the order', async () => {
  const [guest, account] = [await arrive(), await arrive()];
  await account.signUpByForm();
  await buyTwo(guest, card_numbers.visa);
  const link = linkIn(await inbox.take(guest.email, /^Your tickets/));
  await guest.goto('/');
  await guest.goto(link.slice(0, -1));
  await expectCodes(guest.page, 2);
  await guest.page.getByRole('link', { name: 'Add it to my account' }).click();
  await guest.page.getByLabel('E-mail').fill(account.email);
  await guest.page.getByLabel('Password', { exact: true }).fill(password);
  await guest.page.keyboard.press('Enter');
  await guest.page.getByRole('button', { name: 'Resell' }).first().waitFor();
});

test.runIf(is_long_run)('a link survives a restore, and the guest of a lost order is refunded and told', async () => {
  const [kept, lost] = [await arrive(), await arrive()];
  await buyTwo(kept, card_numbers.visa);
  const [path = '', token = ''] = linkIn(await inbox.take(kept.email, /^Your tickets/)).split('#guest=');
  const restore = await shop.backUp();
  await buyTwo(lost, card_numbers.visa);
  const lostLink = linkIn(await inbox.take(lost.email, /^Your tickets/));
  await restore();
  await shop.reconcile('--original-stopped');
  expect(await new Caller(shop.node().url, { Authorization: `Bearer ${token}` }).ok('GET', `/api${path}/tickets`)).toHaveLength(2);
  expect((await inbox.take(lost.email, /^Payment returned/)).text).toContain('25.00');
  await lost.goto(lostLink);
  await lost.page.getByText('The shop lost this order').waitFor();
  await lost.page.getByText('Refunded: $25.00').waitFor();
  expect(await lost.page.getByText('You get no mail').count()).toBe(0);
});

test.runIf(is_long_run)('the mail about a lost order’s chargeback has a link that opens it for its guest', async () => {
  const { ledger } = shop.stripe;
  const restore = await shop.backUp();
  const guest = await arrive();
  await buyTwo(guest, card_numbers.visa);
  const id = /orders\/(\w+)/.exec(linkIn(await inbox.take(guest.email, /^Your tickets/)))?.[1] ?? '';
  await restore();
  for (const intent of ledger.intentsOf(id)) ledger.closeDispute(ledger.openDispute(intent), 'lost');
  await shop.reconcile('--original-stopped');
  const other = await arrive();
  await other.goto(linkIn(await inbox.take(guest.email, /^Your payment was charged back/)));
  await other.page.getByText('Dispute closed, payment charged back: $25.00').waitFor();
});
