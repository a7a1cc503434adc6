// What every page owes everybody, whatever it shows: contrast, labels, room on a small phone, and
// that its address works as a plain link.
import { expect, test } from 'vitest';
import { everyPage } from './support/everyPage';
import { withNode } from './support/house';
import { accessibilityViolations } from './support/inspect';
import { is_long_run } from './support/longRun';

const desktop = { width: 1280, height: 900 };
const small_phone = { width: 320, height: 640 }; // the narrowest that WCAG asks for (1.4.10)

const house = withNode();

/** The default run audits every fifth place in one theme, and the long run each place in both. */
const themesOf = (index: number) => (['light', 'dark'] as const).filter((_, theme) => is_long_run || index % 10 === 5 * theme);
/** The default run shows unusual titles on the ticket's page, and the long run on the other pages too. */
const unusual_title = /^(?!ticket-).*(200-characters|rtl|emoji)/;

test('every page: no rule of accessibility is broken in either theme, and none is wider than a small phone', { timeout: 600_000 }, async () => {
  const { places, visit, visitors } = await everyPage(house);
  for (const { page } of visitors) await page.addInitScript(() => (window.requestIdleCallback = () => 0)); // nothing is fetched ahead
  const found: string[] = [];
  for (const [index, place] of places.entries()) {
    if (!is_long_run && unusual_title.test(place.name)) continue;
    const { page } = await visit(place);
    for (const colorScheme of themesOf(index)) {
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
      await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
      found.push(...(await accessibilityViolations(page)).map((violation) => `${place.name} ${colorScheme} ${violation}`));
    }
    await page.setViewportSize(small_phone);
    const beyond = await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
    if (beyond > 0) found.push(`${place.name} is ${beyond} px wider than a small phone`);
    await page.setViewportSize(desktop);
  }
  expect(found).toEqual([]);
});

test('every address is a plain link: the page comes with its first state', async () => {
  const { places } = await everyPage(house);
  const someone = await house.person('ada');
  const { name, value } = someone.sessionCookie;
  for (const { path } of places.filter((place) => !place.again && place.name !== 'api')) {
    const response = await fetch(house.url + path, { headers: { Accept: 'text/html', Cookie: `${name}=${value}` } });
    expect([path, response.status, response.headers.get('Content-Type')]).toEqual([path, 200, 'text/html; charset=utf-8']);
    const html = await response.text();
    const state: unknown = JSON.parse(/<script type="application\/json" id="initial-state">(.*?)<\/script>/s.exec(html)?.[1] ?? '');
    expect(state).toMatchObject({
      currentUser: path.startsWith('/embed/') ? null : { email: someone.email },
      config: { currency: 'usd', gateway: 'sandbox', orderLifetimeMs: 900_000 },
      serverTime: expect.stringMatching(/^\d{4}-\d\d-\d\dT[\d:.]+Z$/) as string,
    });
    const { tickets } = state as { tickets: { rows: object[] } | null };
    if (['/', '/shows'].includes(new URL(path, house.url).pathname)) expect(tickets?.rows.length).toBeGreaterThan(0);
    else expect([path, tickets]).toEqual([path, null]);
  }
});

test('motion only for those who want it', async () => {
  for (const reducedMotion of ['no-preference', 'reduce'] as const) {
    const { page } = await house.visitor({ reducedMotion });
    await page.goto(house.url);
    await page.getByText('Live', { exact: true }).waitFor();
    const moving = await page.evaluate(() => document.getAnimations().length > 0);
    expect([reducedMotion, moving]).toEqual([reducedMotion, reducedMotion === 'no-preference']);
  }
});

test('the guard of these tests works: a missing label, a breach of the policy and a script error are noticed', async () => {
  const visitor = await house.visitor();
  await visitor.goto('/');
  await visitor.page.evaluate(() => {
    document.body.append(document.createElement('input'));
    const inline = document.createElement('script');
    inline.textContent = 'window.injected = true';
    document.head.append(inline);
    setTimeout(() => {
      throw new Error('on purpose');
    });
  });
  await expect.poll(() => visitor.problems).toHaveLength(2);
  expect(visitor.problems.join()).toMatch(/Content Security Policy/);
  expect(await visitor.page.evaluate(() => 'injected' in window)).toBe(false);
  expect(await accessibilityViolations(visitor.page)).toContainEqual(expect.stringMatching(/^label: <input>/));
  visitor.problems.length = 0;
});
