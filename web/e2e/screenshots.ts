// Pictures of every page, for people to look at: web/screenshots/<page>-<theme>-<width>.png.
import { execFile } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { promisify } from 'node:util';
import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { everyPage, type Tour } from './support/everyPage';
import { withNode } from './support/house';
import { chooseSeats, enterTwelveNights, importPlan, press, sees } from './support/season';

const folder = 'screenshots';
const sizes = { phone: { width: 360, height: 780 }, desktop: { width: 1280, height: 1000 } };
const themes = ['light', 'dark'] as const;
const only = process.env.SHOTS?.split(','); // names, to look at a few only
const forReadme = process.env.SHOTS === 'readme'; // replaces the two pictures in docs/images
const forGuide = process.env.SHOTS === 'guide'; // replaces those of docs/first-production.md

mkdirSync(folder, { recursive: true });
const house = withNode('--order-ttl', '15m');
const hasty = withNode('--order-ttl', '2s');

test.skipIf(forReadme || forGuide)('pictures of every page', async () => {
  const tour = await everyPage(house);
  const places = tour.places.filter(({ name }) => only?.includes(name) ?? true);
  await picture(tour.visitors, places.map((place) => [place.name, () => shown(tour, place)]));
});

test.skipIf(forReadme || forGuide)('pictures of what passes soon', async () => {
  const stranger = await hasty.visitor();
  const [ada, client] = await hasty.signedIn('ada');
  const shots: [string, () => Promise<Page>][] = [
    ['list-empty', async () => {
      await stranger.context.setOffline(false);
      await stranger.goto('/');
      await stranger.page.getByText('No single tickets are listed').waitFor();
      return stranger.page;
    }],
    ['order-expired', async () => {
      const ticket = await client.sell('The Early Bird Sings Late', 12);
      const order = await client.order(ticket.id);
      await ada.goto(`/orders/${order.id}`);
      await ada.page.getByText('Time ran out', { exact: true }).waitFor();
      await ada.page.getByText('Cancelled: time ran out').waitFor();
      await client.pay((await client.order(ticket.id)).id); // the next picture is of an empty house
      return ada.page;
    }],
    ['offline', async () => {
      await stranger.context.setOffline(false); // as the picture before left it
      await stranger.goto('/');
      await stranger.page.getByText('Live', { exact: true }).waitFor();
      await stranger.context.setOffline(true);
      await stranger.page.getByText('Live updates have stopped').waitFor();
      return stranger.page;
    }],
  ];
  await picture([stranger, ada], shots.filter(([name]) => only?.includes(name) ?? true));
});

test.runIf(forReadme)('the pictures of the README', async () => {
  const filling = promisify(execFile)('python3', ['-B', '../scripts/demo.py']);
  filling.child.stdin?.end(`Usher serves ${house.url}\nTry: \n`); // the server's greeting
  await filling;
  const [buyer] = await house.signedIn('buyer', { viewport: { width: 1200, height: 860 }, reducedMotion: 'reduce' });
  const { page } = buyer;
  await buyer.goto('/shows');
  await page.getByRole('link', { name: /Midsummer/ }).click();
  const map = page.getByRole('application', { name: 'Seat map' });
  await map.waitFor();
  await page.getByLabel('Number of tickets').first().fill('2');
  await page.screenshot({ path: '../docs/images/show.png' });

  await page.getByRole('button', { name: /^Reserve 2/ }).click();
  await page.getByRole('button', { name: /^Pay / }).click();
  const code = page.getByRole('img', { name: /^QR code/ }).first();
  await code.waitFor();
  await page.setViewportSize({ width: 364, height: 860 });
  await buyer.goto('/wallet');
  await code.waitFor();
  await page.screenshot({ path: '../docs/images/ticket.png' });
});

test.runIf(forGuide)('the pictures of the guide to a first production', async () => {
  const [seller] = await house.signedIn('seller', { viewport: { width: 1000, height: 1400 } });
  const { page } = seller;
  const keep = async (name: string, first: Locator, last: Locator): Promise<void> => {
    await page.mouse.move(0, 0);
    await page.evaluate(() => scrollTo(0, 0));
    const [top, bottom] = [await first.boundingBox(), await last.boundingBox()];
    if (!top || !bottom) throw new Error(`${name} is not on the page`);
    await page.screenshot({ path: `../docs/images/${name}.png`, fullPage: true, clip: { x: 0, y: top.y - 16, width: 1000, height: bottom.y + bottom.height - top.y + 26 } });
  };
  await seller.goto('/productions/new');
  await enterTwelveNights(page);
  await keep('production-dates', page.getByRole('group', { name: 'A series of dates' }), page.getByLabel(/^Date 12/));
  await press(page, 'Create draft');
  await importPlan(page);
  await chooseSeats(page, 12);
  await press(page, 'Set the kind');
  await sees(page, /\(Wheelchair place\)/);
  await chooseSeats(page, 5, 6, 7, 8);
  await press(page, 'Hold the seats');
  await sees(page, '4 seats are held.');
  await page.getByText('Choose from a list of seats').click();
  await page.setViewportSize({ width: 1000, height: 540 }); // the map's height follows the window's
  await keep('production-seats', page.getByRole('heading', { name: 'Held and marked seats' }), page.getByRole('button', { name: 'Zoom in' }));
  await press(page, 'Publish all dates');
  await sees(page, 'Dates on sale: 12 of 12');
  await keep('production-on-sale', page.getByRole('heading', { level: 1 }), page.getByRole('region', { name: 'Dates', exact: true }));
});

async function shown(tour: Tour, place: Tour['places'][number]): Promise<Page> {
  return (await tour.visit(place)).page;
}

async function picture(visitors: Tour['visitors'], shots: [name: string, show: () => Promise<Page>][]): Promise<void> {
  for (const colorScheme of themes) {
    for (const [size_name, size] of Object.entries(sizes)) {
      for (const { page } of visitors) {
        await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
        await page.setViewportSize(size);
      }
      for (const [name, show] of shots) {
        const page = await show();
        const height = await page.evaluate(() => document.documentElement.scrollHeight);
        // A window as tall as the page keeps what is fixed to its edge at the page's edge. A list of
        // tickets would go on for ever.
        const tall = !name.startsWith('list');
        if (tall) await page.setViewportSize({ ...size, height });
        await page.screenshot({ path: `${folder}/${name}-${colorScheme}-${size_name}.png` });
        await page.setViewportSize(size);
      }
    }
  }
  expect(only ?? shots).not.toHaveLength(0);
}
