// Accounts, the waiting room and the operator's page in the browser.
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, expect, test } from 'vitest';
import { password } from './support/client';
import { withNode } from './support/house';
import { Inbox } from './support/mail';
import { operator_token } from './support/node';

const inbox = await Inbox.start();
const house = withNode(...inbox.args());
afterAll(() => inbox.stop());

const phone = { viewport: { width: 360, height: 740 } };
const pathIn = (text: string) => /https:\/\/tickets\.example(\S+)/.exec(text)?.[1] ?? '';

async function submit(page: Page, name: string, fields: Record<string, string>) {
  const form = page.getByRole('form', { name, exact: true });
  for (const [label, value] of Object.entries(fields)) await form.getByLabel(label).fill(value);
  await form.getByRole('button', { name }).click();
}

async function expectToFit(page: Page, name: string) {
  if (process.env.SHOTS) await page.screenshot({ path: `screenshots/${name}.png`, fullPage: true });
  expect(await page.evaluate(() => document.documentElement.scrollWidth <= window.innerWidth), name).toBe(true);
}

test('a user confirms the address, resets and changes the password, and closes the account', async () => {
  const { email } = await house.person('forgetful');
  const visitor = await house.visitor(phone);
  const { page } = visitor;
  await visitor.goto(pathIn((await inbox.take(email, /^Confirm/)).text));
  await page.getByRole('button', { name: 'Confirm my address' }).click();
  await page.getByText('Your address is confirmed.').waitFor();

  await visitor.goto('/auth/signin');
  await page.getByRole('link', { name: 'Forgot your password?' }).click();
  await submit(page, 'Send a reset link', { 'E-mail': email });
  await visitor.goto(pathIn((await inbox.take(email, /^Reset/)).text));
  await submit(page, 'Set password', { 'New password': 'second word' });
  await page.waitForURL('**/my-tickets');

  await page.getByRole('link', { name: 'Your account' }).click();
  await submit(page, 'Change password', { 'Current password': 'second word', 'New password': 'third word' });
  await page.getByRole('main').getByText('Your password is changed').waitFor();
  await expectToFit(page, 'account');
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Download your data' }).click()]);
  expect(download.suggestedFilename()).toBe('usher-account.json');
  expect(JSON.parse(readFileSync(await download.path(), 'utf8'))).toMatchObject({ account: { email }, truncated: false });
  await submit(page, 'Close account for good', { 'Password, to confirm': 'third word' });
  await page.getByRole('button', { name: 'Yes, close it' }).click();
  await page.getByRole('navigation').getByRole('link', { name: 'Sign in' }).waitFor();
  await page.getByRole('main').getByText('Your account is closed.').waitFor();
});

test('the operator finds a seller, blocks the account and takes the listing down', async () => {
  const seller = await house.person();
  await seller.sell('Too good to be true', 7);
  const operator = await house.visitor();
  const { page } = operator;
  await operator.goto('/operator');
  await page.getByLabel('Operator token').fill(operator_token);
  await page.getByRole('button', { name: 'Open' }).click();
  await submit(page, 'Look up', { Address: seller.email, Reason: 'a complaint' });
  await submit(page, 'Block account', { Reason: 'fraud' });
  await page.getByRole('button', { name: 'Yes, block it' }).click();
  await page.getByRole('button', { name: /^Take down…/ }).click();
  await submit(page, 'Take down', { Reason: 'no such concert' });
  await expectToFit(page, 'operator asked to confirm');
  await page.getByRole('button', { name: 'Yes, take it down' }).click();
  for (const entry of ['Viewed account: a complaint', 'Blocked: fraud', 'Took down: no such concert']) await page.getByText(entry).waitFor();
  await expectToFit(page, 'operator');
  await page.setViewportSize(phone.viewport);
  await expectToFit(page, 'operator on a phone');
});

test('a visitor keeps the place over a reload and is let in when the shopper has ordered', async () => {
  const seller = await house.person();
  const categories = [{ name: 'Floor', price: 20, capacity: 9 }];
  const { id } = await seller.send('POST', '/api/shows', { title: 'Gala', venue: 'Town Hall', startsAt: '2037-06-14T19:30', timeZone: 'Europe/Berlin', waitingRoom: 1, categories });
  await seller.send('POST', `/api/shows/${id}/publish`, {});
  const [first, shopper] = await house.signedIn('first');
  // Unconfirmed visitors at one address share a single place in so small a room.
  await shopper.send('POST', '/api/users/confirmation/complete', { token: /#token=(\w+)/.exec((await inbox.take(shopper.email, /^Confirm/)).text)?.[1] });
  await first.context.addCookies([{ ...shopper.sessionCookie, url: house.url, httpOnly: true }]);
  await first.goto(`/shows/${id}`);
  await first.page.getByText('It is your turn').waitFor();

  const [second] = await house.signedIn('second', phone);
  const place = second.page.getByText('You are number 1 in line');
  await second.goto(`/shows/${id}`);
  await place.waitFor();
  await second.page.reload();
  await place.waitFor();
  await expectToFit(second.page, 'waiting');
  await shopper.send('POST', '/api/orders', { showId: id, items: [{ category: 'Floor', quantity: 1 }] });
  await second.page.getByText('It is your turn').waitFor();
});

test('errors stand at their fields, as the server says them', async () => {
  const visitor = await house.visitor();
  const { page } = visitor;
  await visitor.goto('/auth/signup');
  await page.getByLabel('E-mail').fill('nonsense');
  await page.getByRole('main').getByRole('button', { name: 'Sign up' }).click();
  await page.getByText('Email must be valid').waitFor();
  await page.getByText('Password must be between 10 and 128 characters').waitFor();
  const email = page.getByLabel('E-mail');
  expect(await email.evaluate((input) => input === document.activeElement)).toBe(true);
  const described = await email.evaluate((input) => document.getElementById(input.getAttribute('aria-describedby') ?? '')?.textContent);
  expect(described).toBe('Email must be valid');
});

test('whoever wants to buy signs in on the way, and is signed out when they say so', async () => {
  const ticket = await (await house.person()).sell('For Members Only', 30);
  const member = await house.person('member');
  const visitor = await house.visitor();
  const { page } = visitor;
  await visitor.goto(`/tickets/${ticket.id}`);
  await page.getByRole('link', { name: 'Sign in to buy' }).click();
  await page.getByLabel('E-mail').fill(member.email);
  await page.getByLabel('Password', { exact: true }).fill('wrong password');
  await page.getByRole('main').getByRole('button', { name: 'Sign in' }).click();
  await page.getByText('Invalid credentials').waitFor();
  await page.getByLabel('Password', { exact: true }).fill(password);
  await page.getByRole('main').getByRole('button', { name: 'Sign in' }).click();
  await page.getByRole('button', { name: 'Buy for $30.00' }).waitFor();

  await page.getByRole('button', { name: 'Sign out' }).click();
  await page.getByRole('link', { name: 'Sign up' }).waitFor();
  await visitor.goto('/orders'); // a page for somebody
  await page.waitForURL('**/auth/signin?to=/orders');
});

test('the house lights stay as they were left', async () => {
  const visitor = await house.visitor({ colorScheme: 'light' });
  const { page } = visitor;
  await visitor.goto('/');
  const background = () => page.evaluate(() => getComputedStyle(document.documentElement).backgroundColor);
  const light = await background();
  await page.getByRole('button', { name: 'Turn the house lights off' }).click();
  expect(await background()).not.toBe(light);
  const dark = await background();
  await page.reload();
  await page.getByRole('button', { name: 'Turn the house lights on' }).waitFor();
  expect(await background()).toBe(dark);
});

async function atTheDoor(token: string) {
  const operator = await house.visitor();
  await operator.goto('/operator?tab=engine');
  await operator.page.getByLabel('Operator token').fill(token);
  await operator.page.getByRole('button', { name: 'Open' }).click();
  return operator;
}

test('the control room: live charts and every event', async () => {
  const { page } = await atTheDoor(operator_token);
  for (const chart of ['Requests', 'Mean latency', 'Group commit', 'Active actors', 'Commands in mailboxes', 'Reminders due', 'Shards']) {
    await page.getByRole('listitem', { name: new RegExp(`^${chart}: .* now`) }).waitFor();
  }
  await page.getByRole('link', { name: 'Events' }).click();
  await page.getByRole('button', { name: 'Pause' }).waitFor();
  const client = await house.person();
  const ticket = await client.sell('Seen by the Operator', 7);
  await client.order(ticket.id);
  const feed = page.getByRole('region', { name: 'Event feed' });
  await feed.getByText('Seen by the Operator').first().waitFor();
  await feed.locator('li').filter({ hasText: 'order:created' }).waitFor();
  await feed.getByRole('checkbox', { name: 'ticket:created' }).uncheck();
  await feed.getByRole('checkbox', { name: 'ticket:updated' }).uncheck();
  await feed.getByText('Seen by the Operator').first().waitFor({ state: 'detached' });
  await feed.getByRole('button', { name: 'From the beginning' }).click();
  await feed.locator('li').filter({ hasText: 'order:created' }).first().waitFor();
});

test('a wrong operator token stays outside', async () => {
  const { page } = await atTheDoor('guess');
  await page.getByText('The node does not accept this token.').waitFor();
  await page.getByRole('link', { name: 'Events' }).click();
  expect(await page.getByRole('region', { name: 'Event feed' }).count()).toBe(0);
});
