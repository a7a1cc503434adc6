// From the purchase to the door, in Chromium. SHOTS=1 saves pictures in screenshots/.
import type { Browser, Page } from 'playwright-core';
import { encode } from 'uqr';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { DoorTicket, Pass, StaffLink } from '../src/lib/schema';
import { expectReconciled, openShop, Purchase } from './payments/scene';
import { Caller, type Settings } from './payments/shop';
import { card_numbers, interceptStripe } from './stripe/inBrowser';
import { openBrowser, Visitor } from './support/browser';
import { newEmail } from './support/client';
import { inspect } from './support/inspect';
import { codesIn, Inbox } from './support/mail';

let browser: Browser;
beforeAll(async () => void (browser = await openBrowser()));
afterAll(() => browser.close());

const phone = { viewport: { width: 360, height: 740 }, colorScheme: 'dark' } as const;
const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first().click();
const sees = (page: Page, text: string | RegExp) => page.getByRole('main').getByText(text).first().waitFor();
const isKeptOffline = (page: Page) => page.evaluate(async () => void (await navigator.serviceWorker.ready));

async function arrive(url: string, options = {}) {
  const visitor = await Visitor.arrive(browser, url, newEmail('guest'), options);
  onTestFinished(() => visitor.leave());
  return visitor;
}

const verdict = (page: Page) => page.locator('[role=alert] [data-state]').innerText();

/** As a hand scanner does: the first key arrives wherever the focus is. */
async function scan(page: Page, code = '') {
  await page.keyboard.type(code.slice(0, 1));
  await page.keyboard.insertText(code.slice(1));
  await page.keyboard.press('Enter');
  return verdict(page);
}

async function holdBeforeCamera(page: Page, code: string) {
  await page.evaluate((rows) => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 400, height: 400 });
    const pen = canvas.getContext('2d') as CanvasRenderingContext2D;
    const draw = (dark: boolean, x: number, y: number) => Object.assign(pen, { fillStyle: dark ? '#000' : '#fff' }).fillRect(x * 8, y * 8, 8, 8);
    setInterval(() => rows.forEach((row, y) => row.forEach((dark, x) => draw(dark, x, y))), 500);
    navigator.mediaDevices.getUserMedia = () => Promise.resolve(canvas.captureStream());
  }, encode(code, { ecc: 'M', border: 4 }).data);
}

test('on three nodes, the code in the mailed PDF admits once, and not after a resale or a refund', { timeout: 400_000 }, async () => {
  const inbox = await Inbox.start();
  onTestFinished(() => inbox.stop());
  const mail = Object.fromEntries(inbox.args().filter((each) => each !== '--set').map((each) => each.split('='))) as Settings;
  const shop = await openShop({ withPage: true, nodes: 3, settings: { ...mail, 'cluster.election': '3s' } });
  const seller = await shop.person();
  const ticket = await seller.ok('POST', '/api/tickets', { title: 'Łódź Jazz 春の音楽会', price: 40 });
  const [ann, ben, staff] = [await arrive(shop.node(0).url), await arrive(shop.node(1).url, phone), await arrive(shop.node(2).url, phone)];
  const mailedCode = async (to: Visitor, subject: RegExp) => codesIn((await inbox.take(to.email, subject)).pdf)[0] ?? '';
  const buy = async (buyer: Visitor, price: string) => {
    await interceptStripe(buyer.context, shop.stripe.ledger);
    await buyer.signUpByForm();
    await buyer.goto(`/tickets/${ticket.id}`);
    await press(buyer.page, `Buy for ${price}`);
    await buyer.page.getByLabel('Card number').fill(card_numbers.visa);
    await press(buyer.page, `Pay ${price}`);
    await buyer.page.getByRole('img', { name: /^QR code/ }).waitFor();
    return mailedCode(buyer, /^Your ticket/);
  };

  // The page shows the code of the PDF, also after a reload without the node.
  const first = await buy(ann, '$40.00');
  await inspect(ann.page, 'door-order');
  await isKeptOffline(ann.page);
  await shop.node(0).kill();
  await ann.page.reload();
  await sees(ann.page, 'saved on this device');
  expect(codesIn(await ann.page.pdf())).toEqual([first]);
  await shop.resume(shop.node(0));

  await staff.goto((await seller.ok<StaffLink>('POST', '/api/staff-links', { label: 'Gate' })).path ?? '');
  await sees(staff.page, 'Offline list: 1 sold');
  await holdBeforeCamera(staff.page, first);
  await press(staff.page, 'Use the camera');
  expect(await verdict(staff.page)).toMatch(/^Admitted/);
  await inspect(staff.page, 'door-admitted');
  await press(staff.page, 'Stop the camera');
  expect(await scan(staff.page, first)).toMatch(/^Refused\s+Already admitted at/);
  await press(staff.page, 'Undo');
  await sees(staff.page, 'Scan undone');

  await ann.goto('/wallet');
  await press(ann.page, 'Resell');
  await ann.page.getByLabel('Resale price').fill('30,00');
  await press(ann.page, 'Offer for resale');
  await sees(ann.page, 'Offered for resale');
  const second = await buy(ben, '$30.00');
  expect(await scan(staff.page, first)).toMatch(/^Refused\s+This code is void/);

  await press(ben.page, 'Give away');
  await ben.page.getByLabel('Recipient’s e-mail').fill(ann.email);
  await inspect(ben.page, 'door-transfer');
  await press(ben.page, 'Create the link');
  await shop.confirm(ann);
  await ann.page.goto(await ben.page.getByLabel('Link', { exact: true }).inputValue());
  await press(ann.page, 'Accept the gift');
  const third = await mailedCode(ann, /^You received/);
  expect(await scan(staff.page, second)).toMatch(/^Refused\s+This code is void/);

  await seller.ok('POST', `/api${new URL(ben.page.url()).pathname}/refunds`, {});
  expect(await scan(staff.page, third)).toMatch(/^Refused\s+.*refunded/);
  await expectReconciled(shop);

  await press(ann.page, 'Sign out');
  await expect.poll(() => ann.page.evaluate(() => JSON.stringify(localStorage))).not.toContain('usher:passes');
  expect([ann, ben, staff].flatMap(({ problems }) => problems)).toEqual([]);
});

test('two offline scanners lose no scan across a reload, a 503 and a lost response, and show their conflicts', { timeout: 300_000 }, async () => {
  const shop = await openShop({ withPage: true });
  const [north, south] = [await arrive(shop.node().url), await arrive(shop.node().url, phone)];
  await north.signUpByForm();
  const seller = new Caller(north.url, { Cookie: (await north.context.cookies()).map(({ name, value }) => `${name}=${value}`).join('; ') });
  const buyer = await shop.person();
  for (let i = 0; i < 7; ++i) await Purchase.paid(shop, { seller, buyer });
  const passes = await buyer.ok<Pass[]>('GET', '/api/wallet/bought');

  await (await Purchase.paid(shop, { seller, buyer })).refund();
  await seller.ok('POST', '/api/tickets', { title: 'Spare', price: 5 });
  await north.goto('/selling');
  await press(north.page, 'Withdraw: Spare');
  await press(north.page, 'Withdraw the listing');
  await sees(north.page, /^Withdrawn$/);
  await sees(north.page, 'Refunded and void');
  await inspect(north.page, 'door-listings');
  await north.page.getByRole('link', { name: 'Check-in' }).click();
  await north.page.getByLabel('Name of this scanner').fill('North');
  await press(north.page, 'Create link');
  await south.page.goto(await north.page.getByLabel('Copy this link').inputValue());
  await inspect(north.page, 'door-links');
  for (const { page } of [north, south]) await Promise.all([sees(page, 'Offline list: 7 sold'), isKeptOffline(page)]);

  await shop.node().kill();
  for (const { code } of passes.slice(0, 4)) expect(await scan(north.page, code)).toMatch(/^Admitted offline/);
  for (const { code } of passes.slice(2, 6)) expect(await scan(south.page, code)).toMatch(/^Admitted offline/);
  await south.page.reload();
  await sees(south.page, '4 waiting to be sent');
  expect(await scan(south.page, passes[5]?.code)).toMatch(/^Refused\s+Already admitted/);
  expect(await scan(south.page, passes[6]?.code?.slice(0, 50).padEnd(146, 'A'))).toMatch(/signature is not valid/);
  await south.page.getByLabel('Name, door reference').fill(passes[6]?.reference?.toLowerCase() ?? '');
  await press(south.page, 'Look up');
  await press(south.page, 'Admit');
  await south.page.getByLabel('Name, door reference').focus();
  expect(await scan(south.page, passes[6]?.code)).toMatch(/^Refused\s+Already admitted/);

  let isBusy = true;
  let sent = 0;
  await south.context.route('**/api/check-ins', async (route) => {
    if (isBusy) return route.fulfill({ status: 503, json: { errors: [] } });
    const response = await route.fetch();
    return ++sent === 3 ? route.abort() : route.fulfill({ response });
  });
  await shop.resume(shop.node());
  const admitted = async () => (await seller.ok<DoorTicket[]>('GET', '/api/door/lists/standalone')).filter(({ status }) => status === 'admitted').length;
  await expect.poll(admitted).toBe(4);
  isBusy = false;
  await expect.poll(admitted).toBe(7);
  expect(sent).toBeGreaterThan(4);
  expect(await south.page.getByRole('region', { name: 'Conflicts (2)' }).innerText()).toMatch(/offline at .* by Scanner \w+\s+Already admitted at .* by North/);
  await inspect(south.page, 'door-conflicts');
});
