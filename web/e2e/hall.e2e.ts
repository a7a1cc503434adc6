// A village hall from its drawing to its door, with only the pages. SHOTS=1 saves pictures.
import { createServer } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import { openBrowser, Visitor } from './support/browser';
import { add, choosePart, drawVillageHall, enter } from './support/editor';
import { withNode } from './support/house';
import { inspect } from './support/inspect';
import { freePort } from './support/node';
import { chooseShow, fill, goTo, openTab, press, sees } from './support/season';

const house = withNode();

/** A site of its own, whose page has the snippet. */
async function theatreSite(): Promise<{ url: string; snippet: string }> {
  const site = { url: `http://localhost:${await freePort()}`, snippet: '' };
  const server = createServer((_, response) => {
    response.setHeader('Content-Type', 'text/html');
    response.end(
      `<!doctype html><meta name="viewport" content="width=device-width"><h1>Village Hall</h1>${site.snippet}`,
    );
  });
  await new Promise<void>((done) =>
    server.listen(Number(new URL(site.url).port), '127.0.0.1', done),
  );
  onTestFinished(() => void server.close());
  return site;
}

test(
  'a hall is drawn, sold from another site, given another row, and its buyer is admitted',
  { timeout: 240_000 },
  async () => {
    const [owner] = await house.signedIn('owner');
    const { page } = owner;
    await owner.goto('/halls');
    await page.getByRole('link', { name: 'Draw a hall' }).click();
    await drawVillageHall(page);
    await page.reload();
    await sees(page, '46 seats');
    await fill(page, { 'Name of the hall': 'Village Hall' });
    await choosePart(page, 'Stalls');
    await inspect(page, 'hall-editor');
    await press(page, 'Save the hall');
    await page.getByRole('link', { name: 'Village Hall' }).waitFor();

    await owner.goto('/shows/new');
    const start = new Date(Date.now() + 3_600_000).toISOString().slice(0, 16);
    await fill(page, {
      Title: 'Harvest Supper',
      Venue: 'Village Hall',
      'Time zone': 'UTC',
      Start: start,
    });
    await press(page, 'Create draft');
    await page.getByRole('link', { name: 'Draw the hall' }).click();
    await page.getByLabel('Use a saved hall').selectOption({ label: 'Village Hall' });
    await fill(page, { 'Price of Standard': '10', 'Price of Standing': '5' });
    await press(page, 'Save the hall');
    await sees(page, 'Enter a price for Supper.');
    await fill(page, { 'Price of Supper': '25' });
    await press(page, 'Save the hall');
    await sees(page, 'The hall is saved.');
    await openTab(page, 'Sale rules');
    await fill(page, { 'Waiting room': '5' });
    await press(page, 'Save changes');
    await sees(page, 'Saved.');
    await press(page, 'Publish');
    await sees(page, 'On sale');
    const manage = new URL(page.url()).pathname;

    const site = await theatreSite();
    await goTo(page, 'Your website');
    await fill(page, { 'Addresses of your sites': `${site.url}/whats-on` });
    await press(page, 'Save the sites');
    await sees(page, 'The sites are saved.');
    await inspect(page, 'hall-website');
    site.snippet = await page.getByLabel('Snippet', { exact: true }).inputValue();

    const browser = await openBrowser(
      '--disable-site-isolation-trials', // so that the page's cookie rule covers its frame
      '--host-resolver-rules=MAP localhost 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
    );
    onTestFinished(() => browser.close());
    const guest = await Visitor.arrive(browser, site.url, 'rosa@example.com', {
      viewport: { width: 390, height: 844 },
    });
    const devtools = await guest.context.newCDPSession(guest.page);
    await devtools.send('Network.enable');
    await devtools.send('Network.setCookieControls', { enableThirdPartyCookieRestriction: true });
    await guest.goto('/whats-on');
    const frame = guest.page.frameLocator('iframe');
    await frame.getByRole('link', { name: 'Harvest Supper' }).click();
    const keepsCookies = await frame.locator('main').evaluate(() => {
      document.cookie = 'probe=1; SameSite=None; Secure';
      return document.cookie !== '';
    });
    expect(keepsCookies).toBe(false);
    await frame.getByText('Choose from a list of seats').click();
    for (const seat of [5, 6])
      await frame.getByRole('checkbox', { name: `Stalls, row A, seat ${seat}` }).check();
    await expect
      .poll(() =>
        frame.locator('main').evaluate((main) => Math.abs(main.scrollHeight - innerHeight)),
      )
      .toBeLessThan(3);
    if (process.env.SHOTS)
      await guest.page.screenshot({ path: 'screenshots/hall-embedded.png', fullPage: true });
    await frame.getByRole('link', { name: 'Continue in the shop' }).last().click();
    await press(guest.page, 'Join as a guest');
    await press(guest.page, 'Continue as a guest');
    await fill(guest.page, { 'Your name': 'Rosa Lindqvist', 'E-mail': guest.email });
    await press(guest.page, 'Reserve 2 tickets for $20.00');
    await press(guest.page, 'Pay $20.00');
    await sees(guest.page, 'Stalls, row A, seat 5');
    await guest.page
      .getByRole('img', { name: /^QR code/ })
      .first()
      .waitFor();
    expect(guest.problems).toEqual([]);

    await owner.goto(`${manage}?tab=hall`);
    await sees(page, 'Small grey seats are sold or reserved.');
    await choosePart(page, 'Stalls');
    await enter(page, { 'Seat numbers': '1, 3, 6, 4, 2' });
    await sees(page, 'Stalls, row A, seat 5 is sold or reserved');
    await enter(page, { 'Seat numbers': '0, 1, 3, 5, 6, 4, 2', Rows: '5' });
    await press(page, 'Save the hall');
    await sees(page, 'The hall is saved.');
    await sees(page, '53 seats');
    await inspect(page, 'hall-during-sale');
    await page.setViewportSize({ width: 390, height: 844 });
    await choosePart(page, 'Stalls');
    await inspect(page, 'hall-phone');
    await page.setViewportSize({ width: 1280, height: 900 });

    await goTo(page, 'Box office');
    await chooseShow(page, 'Harvest Supper');
    await page.getByText('Choose from a list of seats').click();
    const seats = page.getByRole('list', { name: 'Seats' }).getByRole('listitem');
    await expect
      .poll(async () =>
        (await seats.allTextContents()).map((text) =>
          /seat (\d+)(: taken)?/.exec(text)?.slice(1).join(''),
        ),
      )
      .toEqual(['0', '1', '3', '5: taken', '6: taken', '4', '2']);
    await page.getByLabel('Row', { exact: true }).selectOption({ label: 'E (6 available)' });
    await inspect(page, 'hall-box-office');

    await goTo(page, 'Check-in');
    await page.getByRole('button', { name: /^Harvest Supper/ }).click();
    await page.getByLabel('Name, door reference').fill('lindqvist');
    await press(page, 'Look up');
    await page.getByRole('button', { name: 'Admit', exact: true }).first().click();
    await expect
      .poll(() => page.getByRole('alert').innerText())
      .toMatch(/^Admitted\s+Rosa Lindqvist[\s\S]*row A, seat [56]/);
  },
);

test('the pointer and the keyboard move parts and select seats, and both can be undone', async () => {
  const [owner] = await house.signedIn('owner');
  const { page } = owner;
  await owner.goto('/halls/new');
  await add(page, 'Block of rows');
  const canvas = page.getByRole('application', { name: 'Drawing of the hall' });
  const across = () => page.getByLabel('Across').inputValue();
  const drag = async (from: [number, number], to: [number, number]) => {
    const { x, y, width, height } = (await canvas.boundingBox()) ?? expect.unreachable();
    await page.mouse.move(x + from[0] * width, y + from[1] * height);
    await page.mouse.down();
    await page.mouse.move(x + to[0] * width, y + to[1] * height, { steps: 4 });
    await page.mouse.up();
  };
  await drag([0.5, 0.5], [0.6, 0.5]);
  expect(Number(await across())).toBeGreaterThan(1);
  await page.keyboard.press('Control+z');
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('r');
  expect([await across(), await page.getByLabel('Angle in degrees').inputValue()]).toEqual([
    '-0.5',
    '15',
  ]);
  await press(page, 'Undo');

  await enter(page, { Rows: 'many' });
  await sees(page, 'Enter a whole number from 1 to 200.');
  expect(await page.getByLabel('Rows', { exact: true }).inputValue()).toBe('many');

  await page.getByRole('radio', { name: 'Select seats' }).check();
  await drag([0.02, 0.02], [0.5, 0.98]);
  await sees(page, '25 seats are selected.');
  await press(page, 'Clear the selection');
  await canvas.focus();
  for (const key of ['ArrowRight', 'Space', 'Shift+ArrowRight', 'Delete'])
    await page.keyboard.press(key);
  await sees(page, '48 seats');
  await press(page, 'Undo');
  await sees(page, '50 seats');
});

test('a refused drawing puts no standing places on sale, and a renamed area adds none', async () => {
  const [owner, api] = await house.signedIn('owner');
  const { page } = owner;
  const { id, dates } = await api.send<{ id: string; dates: { id: string }[] }>(
    'POST',
    '/api/productions',
    { title: 'Fair', venue: 'Barn', timeZone: 'UTC', dates: ['2047-06-14T19:30'] },
  );
  const showId = dates[0]?.id;
  const onSale = async () =>
    (
      await api.send<{ categories: { name: string; available: number }[] }>(
        'GET',
        `/api/shows/${showId}`,
      )
    ).categories.map(({ name, available }) => `${available} ${name}`);
  await owner.goto(`/productions/${id}/manage?tab=hall`);
  await add(page, 'Block of rows', { Rows: '1', 'Seats per row': '2' });
  await add(page, 'Standing area');
  await fill(page, { 'Price of Standard': '10', 'Price of Standing': '5' });
  await press(page, 'Save for all dates');
  await sees(page, 'The hall is saved.');
  await api.send('POST', `/api/productions/${id}/publish`);
  await api.send('POST', '/api/orders', {
    showId,
    items: [
      { category: 'Standard', quantity: 2 },
      { category: 'Standing', quantity: 1 },
    ],
  });

  await page.reload();
  await choosePart(page, 'Standing');
  await enter(page, { Name: 'Gallery', Capacity: '90' });
  await choosePart(page, 'Stalls');
  await enter(page, { 'Seat numbers': '1' });
  await press(page, 'Save for all dates');
  await page.getByRole('alert').waitFor();
  expect(await onSale()).toEqual(['0 Standard', '49 Standing']);
  await press(page, 'Undo');
  await press(page, 'Save for all dates');
  await sees(page, 'The hall is saved.');
  await expect.poll(onSale).toEqual(['0 Standard', '89 Gallery']);

  await page.reload();
  await choosePart(page, 'Gallery');
  await press(page, 'Delete');
  await press(page, 'Save for all dates');
  await expect.poll(onSale).toEqual(['0 Standard', '0 Gallery']);
});
