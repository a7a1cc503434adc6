// A day in the back office, in Chromium. SHOTS=1 saves pictures in screenshots/.
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { Client } from './support/client';
import { withNode } from './support/house';
import { inspect } from './support/inspect';
import { fill, press, sees } from './support/season';

const house = withNode();
const phone = { viewport: { width: 390, height: 664 }, hasTouch: true };

const follow = (page: Page, name: string | RegExp) =>
  page.getByRole('link', { name, exact: true }).first().click();

/** A show that starts in an hour, in a zone where that is still today. */
async function tonight(seller: Client): Promise<string> {
  const hours = 12 - new Date().getUTCHours();
  const timeZone = `Etc/GMT${hours > 0 ? '-' : '+'}${Math.abs(hours)}`;
  const startsAt = new Date(Date.now() + (hours + 1) * 3_600_000).toISOString().slice(0, 16);
  const { id } = await seller.send('POST', '/api/shows', {
    title: 'Hamlet',
    venue: 'Studio',
    timeZone,
    startsAt,
    categories: [{ name: 'Stalls', price: 20 }],
  });
  await seller.importSeats(
    id,
    ['row,seat,category', ...[1, 2, 3, 4, 5, 6, 7, 8].map((seat) => `A,${seat},Stalls`)].join('\n'),
  );
  await seller.send('POST', `/api/shows/${id}/publish`);
  return id;
}

const sell = (seller: Client, showId: string, name: string) =>
  seller.send<{ orderNumber: string }>('POST', '/api/box-office/sales', {
    showId,
    items: [{ category: 'Stalls', quantity: 2 }],
    payment: 'cash',
    name,
  });

test('tonight’s sales, a refund and a new price are each within three clicks of the overview', async () => {
  const [owner, api] = await house.signedIn('owner');
  const { page } = owner;
  const showId = await tonight(api);
  const { orderNumber } = await sell(api, showId, 'Viola Messaline');
  await sell(api, showId, 'Toby Belch');
  await owner.goto('/');
  await follow(page, 'Sell');
  await expect
    .poll(() => page.getByRole('region', { name: 'Today' }).textContent())
    .toContain('Sold4 of 850%Checked in0Takings$80.00');
  await inspect(page, 'office-overview');

  await page.getByRole('searchbox').click();
  await page.keyboard.type(`${orderNumber.replace('-', ' ')}\n`);
  await page
    .getByRole('button', { name: /^Refund this ticket/ })
    .last()
    .click();
  await inspect(page, 'office-refund');
  await press(page, 'Refund $20.00');
  await sees(page, 'Partly refunded');
  await inspect(page, 'office-order');

  await follow(page, 'Overview');
  await sees(page, 'Today: 3 tickets for $60.00.');
  await follow(page, 'Hamlet');
  await follow(page, 'Prices');
  await fill(page, { Price: '25' });
  await press(page, 'Add a category');
  const child = page.getByRole('group', { name: 'Category 2' });
  await child.getByLabel('Name').fill('Child');
  await child.getByLabel('Price').fill('10');
  await press(page, 'Save changes');
  await sees(page, 'Saved.');
  await inspect(page, 'office-prices');
  expect(await api.send('GET', `/api/shows/${showId}`)).toMatchObject({
    available: 5,
    categories: [{ price: 25 }, { name: 'Child', sharesWith: 'Stalls' }],
  });
});

test('door staff print the guest list, and find a name without a connection', async () => {
  const api = await house.person();
  const showId = await tonight(api);
  for (const name of ['Zoë Müller', 'Åsa Berg']) await sell(api, showId, name);
  await sell(api, await tonight(api), 'Other Müller');
  const { token } = await api.send<{ token: string }>('POST', '/api/staff-links', {
    label: 'Gate',
    showId,
  });
  const staff = await house.visitor(phone);
  const { page } = staff;
  await staff.goto(`/door?show=${showId}#${token}`);
  await follow(page, 'Guest list');
  await expect
    .poll(() => page.getByRole('rowheader').locator('bdi').allTextContents())
    .toEqual(['Åsa Berg', 'Test', 'Zoë Müller', 'Test']);
  await inspect(page, 'office-guests');
  await page.emulateMedia({ media: 'print' });
  expect(
    await page
      .getByRole('button')
      .or(page.getByRole('link', { name: 'Check-in' }))
      .count(),
  ).toBe(0);
  await page.emulateMedia({ media: 'screen' });

  await follow(page, 'Check-in');
  await sees(page, 'Offline list: 4 sold');
  await staff.context.setOffline(true);
  await page.getByLabel('Name, door reference').fill('mueller');
  await press(page, 'Look up');
  const admit = page.getByRole('button', { name: 'Admit', exact: true });
  await expect.poll(() => admit.count()).toBe(2);
  await admit.first().click();
  await expect
    .poll(() => page.getByRole('alert').innerText())
    .toMatch(/^Admitted offline\s+Zoë Müller/);
});

test('on a phone, the first screen of an unpaid order says to pay, and has no ticket', async () => {
  const showId = await tonight(await house.person());
  const [buyer, api] = await house.signedIn('buyer', phone);
  const { page } = buyer;
  const { id } = await api.send('POST', '/api/orders', {
    showId,
    items: [{ category: 'Stalls', quantity: 2 }],
  });
  await buyer.goto(`/orders/${id}`);
  const firstScreen = [
    page.getByText(/^Not paid yet\. Pay by/),
    page.locator('main header svg'),
    page.getByRole('timer'),
    page.getByRole('button', { name: 'Pay $40.00' }),
  ];
  for (const part of firstScreen) {
    const box = await part.boundingBox();
    expect((box?.y ?? Infinity) + (box?.height ?? 0)).toBeLessThan(phone.viewport.height);
  }
  expect(await page.getByRole('article').count()).toBe(0);
  await inspect(page, 'office-unpaid');
});
