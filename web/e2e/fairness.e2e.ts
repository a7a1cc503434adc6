// Proving an address, finding one's tickets and protecting an organisation, in the browser.
import { execFileSync } from 'node:child_process';
import type { Page } from 'playwright-core';
import { afterAll, expect, test } from 'vitest';
import type { Visitor } from './support/browser';
import { password } from './support/client';
import { withNode } from './support/house';
import { inspect } from './support/inspect';
import { Inbox } from './support/mail';

const inbox = await Inbox.start();
const settings = ['orders.guest_places_max=4', 'accounts.recent_sign_in=3s'];
const house = withNode(...inbox.args(), ...settings.flatMap((each) => ['--set', each]));
afterAll(() => inbox.stop());

const phone = { viewport: { width: 390, height: 844 } };
const press = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true }).first().click();
const codesOn = (page: Page) => page.getByRole('img', { name: /^QR/ }).count();
const codeOf = (secret: string, ahead_s = 0) =>
  execFileSync(
    'oathtool',
    ['--totp', '--base32', `--now=@${Math.floor(Date.now() / 1000) + ahead_s}`, secret],
    { encoding: 'utf8' },
  ).trim();

async function publish(price: number, more: object = {}): Promise<string> {
  const seller = await house.person();
  const { id } = await seller.send('POST', '/api/shows', {
    title: 'Gala',
    venue: 'Hall',
    startsAt: '2047-06-14T19:30',
    timeZone: 'UTC',
    categories: [{ name: 'Floor', price, capacity: 50 }],
    ...more,
  });
  await seller.send('POST', `/api/shows/${id}/publish`);
  return id;
}

async function orderAsGuest({ page, email }: Visitor, tickets: number): Promise<void> {
  for (let i = 0; i < tickets; ++i) await press(page, /more/i);
  await press(page, 'Continue as a guest');
  await page.getByLabel('Your name').fill('A. Parent');
  await page.getByLabel('E-mail').fill(email);
  await press(page, /^Reserve/);
}

/** Opens the mailed link in another tab, as a mail program does. */
async function openLink(visitor: Visitor, subject: RegExp, email = visitor.email): Promise<Page> {
  const tab = await visitor.anotherTab();
  await tab.goto(
    house.url +
      (/https:\/\/tickets\.example(\S+)/.exec((await inbox.take(email, subject)).text)?.[1] ?? ''),
  );
  await press(tab, 'Continue');
  await tab.waitForURL((url) => url.pathname !== '/auth/link');
  return tab;
}

test('a guest who has lost the mail finds the tickets on another device', async () => {
  const guest = await house.visitor();
  await guest.goto(`/shows/${await publish(20)}`);
  await orderAsGuest(guest, 2);
  await press(guest.page, /^Pay \$/);
  await inbox.take(guest.email, /^Your ticket/);

  const later = await house.visitor(phone);
  await later.goto('/');
  await later.page.getByRole('link', { name: 'Find my tickets' }).click();
  await later.page.getByLabel('E-mail').fill(guest.email);
  await press(later.page, 'Mail me a link');
  await later.page.getByText('Check your inbox').waitFor();
  await inspect(later.page, 'find-my-tickets');
  const tab = await openLink(later, /^Your sign-in link/, guest.email);
  await expect.poll(() => codesOn(tab)).toBe(2);
});

test('free tickets arrive with the link in their mail', async () => {
  const guest = await house.visitor(phone);
  await guest.goto(`/shows/${await publish(0)}`);
  await orderAsGuest(guest, 1);
  await guest.page.getByText('Check your inbox').waitFor();
  await inspect(guest.page, 'free-order-waits');
  const tab = await openLink(guest, /^Confirm your free tickets/);
  await expect.poll(() => codesOn(tab)).toBe(1);
  await expect.poll(() => codesOn(guest.page), { timeout: 20_000 }).toBe(1);
});

test('a guest over the network’s allowance proves an address, and keeps the turn and the choice', async () => {
  const guest = await house.visitor(phone);
  await guest.goto(`/shows/${await publish(20, { waitingRoom: 1 })}`);
  await press(guest.page, 'Join as a guest');
  await guest.page.getByText('It is your turn', { exact: true }).waitFor();
  await orderAsGuest(guest, 5);
  await press(guest.page, 'Confirm my e-mail address');
  await guest.page.getByText('We have mailed a link').waitFor();
  await inspect(guest.page, 'prove-address');
  const tab = await openLink(guest, /^Your sign-in link/);
  await press(tab, /^Reserve 5 tickets/);
  await press(tab, /^Pay \$/);
  await expect.poll(() => codesOn(tab)).toBe(5);
  const sale = await tab.request.get(`${tab.url().replace('/orders/', '/api/orders/')}/payment`);
  expect(await sale.json()).toMatchObject({ contact: { name: 'A. Parent' } });
});

test('an account without a password changes its address in a browser that is not signed in', async () => {
  const home = await house.visitor(phone);
  await home.goto('/auth/signin');
  await home.page.getByRole('link', { name: 'Sign in with a link' }).waitFor();
  await inspect(home.page, 'sign-in-with-a-link');
  await home.page.getByRole('link', { name: 'Sign in with a link' }).click();
  await home.page.getByLabel('E-mail').fill(home.email);
  await press(home.page, 'Mail me a link');
  const page = await openLink(home, /^Your sign-in link/);
  const away = await house.visitor(phone);
  await page.goto(`${house.url}/account`);
  await page.getByLabel('New e-mail address').fill(away.email);
  await press(page, 'Change address');

  const { text } = await inbox.take(away.email, /address/);
  await away.goto(/https:\/\/tickets\.example(\S+)/.exec(text)?.[1] ?? '');
  await away.page.getByLabel('E-mail').fill(home.email);
  await inspect(away.page, 'change-address');
  await press(away.page, 'Mail me a link');
  const tab = await openLink(away, /^Your sign-in link/, home.email);
  await press(tab, 'Change address');
  await tab.getByTitle(`Signed in as ${away.email}`).waitFor();
});

test('an owner sets up a second factor, needs it to invite somebody, and reads that in the log', async () => {
  const [owner, client] = await house.signedIn('owner');
  await client.send('PUT', `/api/organisations/${(await client.send('GET', '/api/users/me')).id}`, {
    name: 'Town Theatre',
  });
  await owner.goto('/account');
  await press(owner.page, 'First confirm my e-mail address');
  const page = await openLink(owner, /^Your sign-in link/);
  await press(page, 'Set up a second factor');
  const secret = await page.getByLabel('Key', { exact: true }).inputValue();
  const form = page.getByRole('form', { name: 'Turn the second factor on' });
  await form.getByLabel('New code').fill(codeOf(secret));
  await form.getByLabel('Your password').fill(password);
  await inspect(page, 'second-factor');
  await press(page, 'Turn the second factor on');
  await page.getByText('Print these recovery codes').waitFor();
  const aged = new Promise((done) => setTimeout(done, 4_000));
  await inspect(page, 'recovery-codes');

  await page.goto(`${house.url}/organisation`);
  await page.getByRole('form', { name: 'Invite' }).getByLabel('E-mail').fill('kim@example.com');
  await aged;
  await press(page, 'Invite');
  const dialog = page.getByRole('dialog', { name: 'Confirm that it is you' });
  await dialog.getByLabel('Your password').fill(password);
  await page.keyboard.press('Enter');
  await dialog.getByLabel('Code from your authenticator app').fill(codeOf(secret, 30));
  await inspect(page, 'sign-in-again');
  await page.keyboard.press('Enter');
  await page
    .getByRole('region', { name: 'Log' })
    .getByText('Invited a member · kim@example.com · Editor')
    .waitFor();
  await inbox.take(owner.email, /^Security notice: Town Theatre/);
  await inspect(page, 'organisation-log');
});
