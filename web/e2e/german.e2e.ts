// A German reader, from the seats to the door, in Chromium. SHOTS=1 saves pictures in screenshots/.
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { Pass } from '../src/lib/schema';
import { withNode } from './support/house';
import { inspect } from './support/inspect';

const house = withNode('--set', 'payments.currency=eur');
const phone = { viewport: { width: 390, height: 844 } } as const;

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const sees = (page: Page, text: string | RegExp) => page.getByRole('main').getByText(text).first().waitFor();

// Another language installs another worker, which fills the cache before it takes over the page.
const keptLanguages = (page: Page) =>
  page.evaluate(async () => {
    const worker = navigator.serviceWorker.controller;
    const isReady = worker?.state === 'activated' && worker.scriptURL.endsWith(`language=${document.documentElement.lang}`);
    const name = (await caches.keys()).find((each) => each.startsWith('usher-page-'));
    const files = name && isReady ? await (await caches.open(name)).keys() : [];
    return files.flatMap(({ url }) => /messages\.(\w+\.\w+)/.exec(url)?.[1] ?? []).sort();
  });

test('seats are bought in German, and the door admits in German without a network', async () => {
  const [staff, seller] = await house.signedIn('seller', phone);
  const { id } = await seller.send('POST', '/api/shows', { title: 'Der Kirschgarten', venue: 'Stadttheater', startsAt: '2047-06-14T19:30', timeZone: 'Europe/Berlin' });
  const seats = ['A', 'B', 'C'].flatMap((row) => [1, 2, 3, 4, 5, 6].map((seat) => `Parkett,${row},${seat},Galaplatz,617.25`));
  const { name, value } = seller.sessionCookie;
  await fetch(`${house.url}/api/shows/${id}/seats`, { method: 'PUT', body: ['section,row,seat,category,price', ...seats].join('\n'), headers: { 'Content-Type': 'text/csv', Cookie: `${name}=${value}` } });
  await seller.send('POST', `/api/shows/${id}/publish`);

  const [buyer, buyerApi] = await house.signedIn('buyer', { ...phone, locale: 'de-DE' });
  const { page } = buyer;
  await buyer.goto(`/shows/${id}`);
  await sees(page, 'Fr., 14. Juni 2047, 19:30');
  expect(await page.locator('html').getAttribute('lang')).toBe('de');
  await page.getByRole('button', { name: 'Eines mehr: Galaplatz' }).dblclick();
  await sees(page, 'Bühne');
  await press(page, '2 Tickets für 1.234,50 € reservieren');
  await sees(page, 'Testkarte wählen');
  // The button follows the window's lower edge, but never over the countdown.
  for (const height of [560, 700, 844]) {
    await page.setViewportSize({ width: 390, height });
    const [timer, pay] = [await page.getByRole('timer').boundingBox(), await page.getByRole('button', { name: /bezahlen$/ }).boundingBox()];
    expect(pay?.y).toBeGreaterThan((timer?.y ?? Infinity) + (timer?.height ?? 0));
  }
  await press(page, '1.234,50 € bezahlen');
  await page.getByRole('img', { name: 'QR-Code für Der Kirschgarten' }).nth(1).waitFor();
  await sees(page, 'Parkett, Reihe A, Platz');
  await inspect(page, 'german-tickets');
  const [pass] = await buyerApi.send<Pass[]>('GET', '/api/wallet/bought');

  // An English reader gets no German until it is chosen, also not for use without a network.
  await staff.goto(`/door?show=${id}`);
  await sees(staff.page, 'Offline list: 2 sold');
  await expect.poll(() => keptLanguages(staff.page)).toEqual(['en.buyer', 'en.organiser']);
  await press(staff.page, 'Deutsch');
  await expect.poll(() => keptLanguages(staff.page)).toEqual(['de.buyer', 'de.organiser', 'en.buyer', 'en.organiser']);
  await house.node.kill();
  await (await staff.context.newCDPSession(staff.page)).send('Network.clearBrowserCache');
  await staff.page.reload();
  await sees(staff.page, 'Offline-Liste: 2 verkauft');
  await staff.page.getByLabel('Ticketcode').fill(pass?.code ?? '');
  await press(staff.page, 'Prüfen');
  await press(staff.page, 'Trotzdem einlassen'); // the show is years away
  await sees(staff.page, 'Offline eingelassen');
  await sees(staff.page, '1 von 2 ist eingelassen');
  await inspect(staff.page, 'german-door');
});
