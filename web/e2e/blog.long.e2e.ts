// The blog's page (examples/blog/page): one list, live, in the words of its contract.
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { withBlog } from './support/house';
import { operator_token } from './support/node';

const house = withBlog();
const pending = 'This comment is awaiting moderation';
const rejected = 'This comment has been rejected';

async function arrive(viewport = { width: 1000, height: 800 }): Promise<Page> {
  const visitor = await house.visitor({ viewport });
  await visitor.goto('/');
  return visitor.page;
}

const isAnswered = (page: Page) => page.locator('form[aria-busy=true]').waitFor({ state: 'detached' });

async function publish(page: Page, title: string): Promise<void> {
  await page.getByLabel('New post').fill(title);
  await page.getByRole('button', { name: 'Publish' }).click();
  await page.getByRole('heading', { name: title, exact: true }).waitFor();
  await isAnswered(page); // its event may be quicker
}

/** Such requests for /posts stay on their way until what it gives is called. */
async function holdBack(page: Page, method: 'GET' | 'POST'): Promise<() => void> {
  let release = (): void => undefined;
  const held = new Promise<void>((done) => (release = done));
  await page.route('**/posts', async (route) => {
    if (route.request().method() === method) await held;
    await route.continue();
  });
  return release;
}

const post = (page: Page, title: string) => page.getByRole('article').filter({ has: page.getByRole('heading', { name: title, exact: true }) });

async function comment(page: Page, title: string, content: string): Promise<void> {
  await post(page, title).getByLabel('Comment').fill(content);
  await post(page, title).getByRole('button', { name: 'Comment' }).click();
}

const json = { 'Content-Type': 'application/json' };

async function ask(method: string, path: string, body: object): Promise<void> {
  const headers = { ...json, Authorization: `Bearer ${operator_token}` };
  const answer = await fetch(house.url + path, { method, headers, body: JSON.stringify(body) });
  expect(answer.ok).toBe(true);
}

test('an empty blog says so, and the first post takes the words away', async () => {
  const page = await arrive();
  const words = page.getByText('Nothing has been written yet.');
  await words.waitFor();
  await publish(page, 'The first');
  expect(await words.isVisible()).toBe(false);
});

test('what one writes another sees at once, moderated', async () => {
  const [ada, bela] = [await arrive(), await arrive()];
  await publish(ada, 'Fruit');
  await post(bela, 'Fruit').waitFor();
  await comment(bela, 'Fruit', 'apples are fine');
  await comment(ada, 'Fruit', 'an orange is not');
  for (const page of [ada, bela]) {
    await post(page, 'Fruit').getByRole('listitem').filter({ hasText: 'apples are fine' }).waitFor();
    await post(page, 'Fruit').getByRole('listitem').filter({ hasText: rejected }).waitFor();
    expect(await page.getByText('an orange').count()).toBe(0);
  }
});

test('while the moderator is away comments wait, and are shown when it is back', async () => {
  const [ada, bela] = [await arrive(), await arrive()];
  await publish(ada, 'Patience');
  await ask('PUT', '/moderation', { running: false });
  await comment(ada, 'Patience', 'worth waiting for');
  for (const page of [ada, bela]) await post(page, 'Patience').getByText(pending).waitFor();
  await ask('PUT', '/moderation', { running: true });
  for (const page of [ada, bela]) {
    await post(page, 'Patience').getByText('worth waiting for').waitFor();
    expect(await post(page, 'Patience').getByText(pending).count()).toBe(0);
  }
});

test('the longest title makes no window scroll sideways, and markup is text', async () => {
  const page = await arrive({ width: 320, height: 700 });
  await ask('POST', '/posts', { title: 'W'.repeat(1000) });
  await ask('POST', '/posts', { title: '<b>bold</b>' });
  await page.getByRole('heading', { name: '<b>bold</b>' }).waitFor();
  await page.getByRole('heading', { name: 'W'.repeat(1000) }).waitFor();
  expect(await page.evaluate(() => document.documentElement.scrollWidth <= window.innerWidth)).toBe(true);
});

test('two clicks publish once', async () => {
  const page = await arrive();
  let asked = 0;
  page.on('request', (request) => {
    if (request.method() === 'POST') asked += 1;
  });
  const answer = await holdBack(page, 'POST'); // until both clicks have been made
  await page.getByLabel('New post').fill('Only once');
  await page.getByLabel('New post').press('Enter');
  await page.getByLabel('New post').press('Enter');
  await page.getByRole('button', { name: 'Publish' }).click({ force: true });
  answer();
  await page.getByRole('heading', { name: 'Only once' }).waitFor();
  await isAnswered(page);
  await publish(page, 'And after it another');
  expect(await page.getByRole('heading', { name: 'Only once' }).count()).toBe(1);
  expect(asked).toBe(2); // one each
});

test('when the blog is gone the page says so and keeps what was written; when it is back it goes on', async () => {
  const page = await arrive();
  await publish(page, 'Before');
  await house.node.kill();
  await page.getByLabel('New post').fill('In between');
  await page.getByRole('button', { name: 'Publish' }).click();
  await page.getByRole('status').getByText("The blog can't be reached").waitFor();
  expect(await page.getByLabel('New post').inputValue()).toBe('In between');
  await house.node.resume();
  await page.getByRole('button', { name: 'Publish' }).click();
  await page.getByRole('heading', { name: 'In between' }).waitFor();
  await expect.poll(() => page.getByRole('status').textContent()).toBe('Published');
  await ask('POST', '/posts', { title: 'Live again' });
  await page.getByRole('heading', { name: 'Live again' }).waitFor();
});

test('what happens while the list is on its way is shown behind it', async () => {
  const { id } = (await (await fetch(`${house.url}/posts`, { method: 'POST', headers: json, body: '{"title":"Slow line"}' })).json()) as { id: string };
  const visitor = await house.visitor();
  const { page } = visitor;
  let answer = (): void => undefined;
  const held = new Promise<void>((done) => (answer = done));
  const asked = new Promise<void>((done) => {
    void page.route('**/posts', async (route) => {
      const response = await route.fetch();
      done();
      await held;
      await route.fulfill({ response });
    });
  });
  await visitor.goto('/');
  await asked;
  await ask('POST', `/posts/${id}/comments`, { content: 'quicker than the list' });
  // Another stream of the page has told it by now.
  await page.evaluate(
    () =>
      new Promise<void>((done) => {
        new EventSource('/events?after=0').onmessage = ({ data }: MessageEvent<string>) => /CommentUpdated.*quicker/.test(data) && done();
      }),
  );
  answer();
  await post(page, 'Slow line').getByText('quicker than the list').waitFor();
});

test('whoever has seen nothing happen yet misses nothing when the blog starts again', async () => {
  const page = await arrive();
  await page.getByRole('heading', { level: 2 }).first().waitFor(); // it has been read, and nothing has happened since
  await house.node.kill();
  await house.node.resume();
  await ask('POST', '/posts', { title: 'Before anybody was back' });
  await page.getByRole('heading', { name: 'Before anybody was back' }).waitFor();
});

test('errors of what stands in front of the blog pass: the page comes back by itself, and the list when it is asked for', async () => {
  const visitor = await house.visitor();
  const { page } = visitor;
  await ask('POST', '/posts', { title: 'Behind a proxy' });
  const failing = new Set(['/events', '/posts']);
  await page.route(/[/](events|posts)$/, (route) => (failing.delete(new URL(route.request().url()).pathname) ? route.fulfill({ status: 502, body: 'Bad gateway' }) : route.continue()));
  await visitor.goto('/');
  await page.getByRole('status').getByText("can't answer now (502)").waitFor();
  await page.getByRole('button', { name: 'Show more posts' }).click();
  await page.getByRole('heading', { name: 'Behind a proxy' }).waitFor();
  expect(await page.getByRole('status').textContent()).toBe('');
  visitor.problems.length = 0; // the two errors
});

test('by keyboard and ear: what was done is said, and the focus stays', async () => {
  const page = await arrive();
  await page.getByLabel('New post').fill('By keyboard');
  const button = page.getByRole('button', { name: 'Publish' });
  await button.focus();
  await page.keyboard.press('Enter');
  await page.getByRole('status').getByText('Published').waitFor();
  await page.getByRole('heading', { name: 'By keyboard' }).waitFor();
  expect(await button.evaluate((element) => element === document.activeElement)).toBe(true);
});

test('a list that comes late does not take away what was said of a post meanwhile', async () => {
  await ask('POST', '/posts', { title: 'In the late list' });
  const visitor = await house.visitor();
  const { page } = visitor;
  const answer = await holdBack(page, 'GET');
  await visitor.goto('/');
  await publish(page, 'Quicker than the list');
  answer();
  await post(page, 'In the late list').waitFor();
  expect(await page.getByRole('status').textContent()).toBe('Published');
});

test('an answer that comes late does not take away what was typed meanwhile', async () => {
  const page = await arrive();
  const field = page.getByLabel('New post');
  await publish(page, 'At once');
  expect(await field.inputValue()).toBe('');
  const answer = await holdBack(page, 'POST');
  await field.fill('On a slow line');
  await field.press('Enter');
  await field.fill('The next thought');
  answer();
  await post(page, 'On a slow line').waitFor();
  await isAnswered(page);
  expect(await field.inputValue()).toBe('The next thought');
});

test('text runs as its script does', async () => {
  const page = await arrive();
  await publish(page, 'أمسية موسيقية في حديقة الجامعة (النسخة 2)');
  const article = page.getByRole('article').filter({ hasText: 'أمسية' });
  await article.getByLabel('Comment').fill('شكرا!');
  await article.getByRole('button', { name: 'Comment' }).click();
  await article.getByRole('listitem').filter({ hasText: 'شكرا!' }).waitFor();
  for (const role of ['heading', 'listitem'] as const)
    expect(await article.getByRole(role).evaluate((element) => getComputedStyle(element).direction)).toBe('rtl');
});

// The last one: it leaves more posts than a page of the list has.
test('who publishes sees the post, though the list has not been read to its end', async () => {
  for (let written = 0; written < 1000; written += 50)
    await Promise.all(Array.from({ length: 50 }, (_, i) => ask('POST', '/posts', { title: `Post ${written + i}` })));
  const page = await arrive();
  await page.getByRole('button', { name: 'Show more posts' }).waitFor();
  await publish(page, 'Mine');
  await page.getByRole('button', { name: 'Show more posts' }).click();
  await page.getByRole('button', { name: 'Show more posts' }).waitFor({ state: 'hidden' });
  expect(await page.getByRole('heading', { name: 'Mine', exact: true }).count()).toBe(1);
});
