// Finding a show and choosing seats, in the shop of the demo.
import type { Locator } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { fillDemo } from './support/demo';
import { withNode } from './support/house';
import { inspect } from './support/inspect';
import { is_long_run } from './support/longRun';
import { operator_token } from './support/node';

const phone = { viewport: { width: 390, height: 844 } };
const dream = { name: "A Midsummer Night's Dream", exact: true };

const house = withNode();
beforeAll(() => fillDemo(house.url));

const widthsOf = (images: Locator) => images.evaluateAll((all) => all.map((image) => (image as HTMLImageElement).naturalWidth));

test('the home page leads with one poster for each production, and one search finds shows and tickets', async () => {
  await (await house.person()).sell('Planetarium parking', 5);
  const guest = await house.visitor();
  const { page } = guest;
  await guest.goto('/');
  await expect.poll(() => widthsOf(page.locator('main img'))).toEqual(Array(6).fill(640));
  await inspect(page, 'home');
  await page.getByRole('searchbox').fill('planetarium');
  await expect.poll(() => page.getByRole('main').getByRole('link').allTextContents()).toEqual(['Night at the Planetarium', 'Planetarium parking']);
  await page.getByLabel('From').fill('2099-01-01');
  await page.getByRole('button', { name: 'Show all tickets' }).click();
  await page.getByRole('link', dream).first().waitFor();
});

test('a resale is on its show’s map and page, and leads to its ticket', async () => {
  const guest = await house.visitor({ ...phone, colorScheme: 'dark' });
  const { page } = guest;
  await guest.goto('/');
  await page.getByRole('link', dream).first().click();
  await page.getByRole('region', { name: 'Dates' }).getByRole('link').first().click();
  const cheapest = (await page.getByRole('region', { name: 'Verified resales' }).getByRole('link').first().textContent()) ?? '';
  expect(await page.locator('main p strong').first().textContent()).toBe('nobody wakes up as they fell asleep');
  await page.getByText('Choose from a list of seats').click();
  const [section = '', row = ''] = cheapest.replace('row ', '').split(', ');
  for (const [name, value] of [['Section', section], ['Row', row]] as const) {
    const select = page.getByRole('combobox', { name, exact: true });
    await select.selectOption({ label: (await select.getByRole('option', { name: new RegExp(`^${value} `) }).textContent()) ?? '' });
  }
  await page.getByRole('checkbox', { name: `${cheapest}: Resale` }).click();
  await page.getByText(`${cheapest} · $20.00`).first().waitFor();
  await inspect(page, 'show-with-resales');
  await page.getByRole('link', { name: 'Go to this resale' }).click();
  await page.waitForURL(/\/tickets\/\w{24}$/);
});

test('somebody who has yet to pass the waiting room sees the prices and the map, but cannot order', async () => {
  const guest = await house.visitor();
  const { page } = guest;
  await guest.goto('/');
  await page.getByRole('link', { name: 'The Arena Tour' }).click();
  for (const text of ['This show has a waiting room', 'Standing · $69.00', 'You can order when it is your turn']) await page.getByText(text).first().waitFor();
  await page.getByRole('application', { name: 'Seat map' }).waitFor();
  expect(await page.getByRole('link', { name: 'Sign in to buy' }).count()).toBe(0);
  await inspect(page, 'show-while-waiting');
});

test('an organiser uploads a picture, which the preview of the show’s link then has', async () => {
  const [organiser, client] = await house.signedIn('organiser');
  const { page } = organiser;
  const { id } = await client.send('POST', '/api/shows', { title: 'Gala', venue: 'Hall', startsAt: '2047-06-14T19:30', timeZone: 'UTC', categories: [{ name: 'Floor', price: 5, capacity: 9 }] });
  await client.send('POST', `/api/shows/${id}/publish`);
  await organiser.goto(`/shows/${id}/manage?tab=picture`);
  const section = page.getByRole('region', { name: 'Picture' });
  await section.getByLabel('Poster or photo').setInputFiles({ name: 'poster.jpg', mimeType: 'image/jpeg', buffer: Buffer.from('no picture') });
  await section.getByText('This file is damaged').waitFor();
  await section.getByLabel('Poster or photo').setInputFiles('public/card.png');
  await expect.poll(() => widthsOf(section.locator('img'))).toEqual([640]);
  expect(await (await fetch(`${house.url}/shows/${id}`)).text()).toContain(`"og:image" content="${house.url}/api/shows/${id}/picture?v=`);
  await section.getByRole('button', { name: 'Remove the picture' }).click();
  await section.locator('img').waitFor({ state: 'detached' });
});

test('the page comes with the messages of one language', async () => {
  const languagesFor = async (headers: Record<string, string>) => (await (await fetch(house.url, { headers })).text()).match(/(?<=messages\.)\w+/g);
  expect(await languagesFor({ 'Accept-Language': 'fr-CH, de-CH;q=0.9, en;q=0.8' })).toEqual(['de']);
  expect(await languagesFor({ 'Accept-Language': 'de', Cookie: 'a=b; usher_language=en' })).toEqual(['en']);
  expect(await languagesFor({ 'Accept-Language': 'fr' })).toEqual(['en']);
});

test.each([
  { locale: 'en-US', more: /more/i, guest: 'Continue as a guest', pay: /^Pay \$/, name: 'Your name' },
  { locale: 'de-DE', more: /mehr/i, guest: 'Weiter als Gast', pay: /zahlen$/i, name: 'Ihr Name' },
].filter(({ locale }) => is_long_run || locale === 'en-US'))('in $locale, a visitor gets four seats on a phone in three screens, by keyboard', async (words) => {
  const guest = await house.visitor({ ...phone, locale: words.locale });
  const { page } = guest;
  const press = async (name: string | RegExp) => {
    const button = page.getByRole('button', { name }).first();
    for (let tabs = 0; !(await button.evaluate((element) => element === document.activeElement)); ++tabs) {
      expect(tabs).toBeLessThan(60);
      await page.keyboard.press('Tab');
    }
    await page.keyboard.press('Enter');
  };
  const [show] = (await (await fetch(`${house.url}/api/shows?q=Midsummer`)).json()) as { id: string }[];
  await guest.goto(`/shows/${show?.id}`);
  for (let i = 0; i < 4; ++i) await press(words.more);
  await press(words.guest);
  await page.getByLabel(words.name).waitFor();
  await page.keyboard.type('A. Parent');
  await page.keyboard.press('Tab');
  await page.keyboard.type(guest.email);
  await inspect(page, `guest-1-${words.locale}`);
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: words.pay }).waitFor();
  await inspect(page, `guest-2-${words.locale}`);
  await press(words.pay);
  await expect.poll(() => page.getByRole('img', { name: /^QR/ }).count()).toBe(4);
  await inspect(page, `guest-3-${words.locale}`);
});

test('the page stays readable in both themes with any brand colour', async () => {
  const operator = await house.visitor();
  const { page } = operator;
  await operator.goto('/operator?tab=identity');
  await page.getByLabel('Operator token').fill(operator_token);
  await page.getByRole('button', { name: 'Open' }).click();
  const reader = await house.visitor();
  for (const [colour, closestTheme] of [['#ffffff', 'light'], ['#000000', 'dark'], ['#ffee00', 'light'], ['#0000ff', 'dark']] as const) {
    await page.getByLabel('Colour').fill(colour);
    await page.keyboard.press('Enter');
    await page.getByText('Saved.').waitFor();
    for (const colorScheme of is_long_run ? (['light', 'dark'] as const) : [closestTheme]) {
      await reader.page.emulateMedia({ colorScheme });
      await reader.goto('/auth/signin');
      await reader.page.getByLabel('E-mail').waitFor();
      await inspect(reader.page, `colour-${colour.slice(1)}-${colorScheme}`);
    }
  }
});
