// Follows docs/operating/deployment.md with the real package, Caddy and nginx. tests/deploy/go_live
// runs it in namespaces. The browser reaches the shop over HTTPS, from another address than the server's.
import { execFile, execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeEach, describe, expect, onTestFailed, test } from 'vitest';
import { card_numbers, interceptStripe } from './stripe/inBrowser';
import { typeErrors } from './stripe/parameters';
import { StripeStandIn } from './stripe/standIn';
import { openBrowser, Visitor } from './support/browser';
import { inspect } from './support/inspect';
import { codesIn, Inbox } from './support/mail';
import { repository } from './support/node';
import { fill, goTo, press, sees } from './support/season';

const home = process.env.USHER_LIVE_HOME ?? '';
const host = 'tickets.theatre.test';
const url = `https://${host}`;
const read = (file: string) => readFileSync(file.startsWith('/') ? file : join(home, file));

const stripe = await StripeStandIn.start({
  tls: { key: read('key.pem'), cert: read('cert.pem') },
  settlement: { currency: 'eur', rate: 1 },
});
const inbox = await Inbox.start();
const browser = await openBrowser(
  `--host-resolver-rules=MAP ${host} 127.0.0.2, MAP * ~NOTFOUND`,
  '--ignore-certificate-errors',
);
const owner = await Visitor.arrive(browser, url, 'ann@theatre.test');
const { page } = owner;
afterAll(async () => {
  await browser.close();
  stripe.stop();
  inbox.stop();
});

beforeEach(() => {
  onTestFailed(async () =>
    console.log(
      execFileSync('sh', ['-c', 'tail -n 5 *.log'], { cwd: home, encoding: 'utf8' }),
      await page.locator('body').innerText(),
    ),
  );
});

function shell(line: string, input = ''): Promise<{ status: number; text: string }> {
  const env = { ...process.env, PATH: `${process.env.PATH}:/usr/sbin:/sbin`, STAND_IN: stripe.url };
  return new Promise((done) => {
    execFile(
      'bash',
      ['-c', `. "$USHER_LIVE_SHELL"; ${line}`],
      { cwd: home, env },
      (error, out, err) => done({ status: Number(error?.code ?? 0), text: out + err }),
    ).stdin?.end(input || undefined); // a command that reads nothing may have ended
  });
}

async function succeeds(line: string, input?: string): Promise<string> {
  const { status, text } = await shell(line, input);
  expect(status, `${line}\n${text}`).toBe(0);
  return text;
}

const unwell = (list: string) =>
  [...list.matchAll(/^(?:failed|warning) +(\w+)/gm)]
    .map(([, name]) => name)
    .filter((name) => name !== 'disk')
    .sort();
const token = () =>
  /^USHER_OPERATOR_TOKEN=(\w+)$/m.exec(read('/etc/usher/environment').toString())?.[1] ?? '';
const linkIn = (text: string) => /^https:\S+#token=\w+$/m.exec(text)?.[0] ?? '';
let first_link = '';

test('the guide’s five commands give a shop that lacks only its operator', async () => {
  const guide = read(join(repository, 'docs/operating/deployment.md')).toString();
  const [install = '', init = '', reload = '', start = '', doctor = '', ...more] = [
    ...guide.matchAll(/```sh\n([^]*?)\n```/g),
  ].flatMap(([, block = '']) => block.split('\n'));
  expect(more).toEqual([]);
  await succeeds(install);
  expect(
    (
      await shell(
        `${init} --email ${owner.email} --host ${host} --currency eur --smtp localhost --archive /mnt/backup`,
      )
    ).text,
  ).toContain('the service can write nowhere else');
  const answers = [
    owner.email,
    host,
    '',
    'eur',
    `127.0.0.1:${inbox.port}`,
    '',
    '',
    '/var/lib/usher.archive',
    stripe.publishableKey,
    stripe.secretKey,
  ];
  const said = await succeeds(init, answers.join('\n'));
  for (const command of [reload, start, doctor]) expect(said).toContain(command);
  first_link = linkIn(said);
  stripe.webhooks.urls = [...stripe.ledger.webhookEndpoints.values()].map(
    (endpoint) => endpoint.url,
  );
  await succeeds(reload);
  await succeeds(start);
  await expect
    .poll(async () => unwell((await shell(doctor)).text), { timeout: 90_000, interval: 1_000 })
    .toEqual(['backup', 'operators']); // the archive is on the same disk
  expect(
    (await fetch(`http://${host}/shows`, { redirect: 'manual' })).headers.get('Location'),
  ).toBe(`${url}/shows`);
}, 240_000);

async function setUpSecondFactor(tab: Page): Promise<void> {
  await press(tab, 'Set up a second factor');
  const key = await tab.getByLabel('Key', { exact: true }).inputValue();
  await tab
    .getByLabel('New code')
    .fill(execFileSync('oathtool', ['--totp', '--base32', key], { encoding: 'utf8' }).trim());
  await press(tab, 'Turn the second factor on');
  await sees(tab, 'Print these recovery codes');
  await inspect(tab, 'live-second-factor');
  await press(tab, 'Open the control room');
}

test('the operator sets the shop up, and a guest gets tickets', async () => {
  const unused = linkIn(await succeeds('usher init --email another@theatre.test'));
  await page.goto(first_link);
  await press(page, 'Continue');
  await setUpSecondFactor(page);
  await page.getByLabel('Name of the venue').fill('Town Theatre');
  await inspect(page, 'live-venue');
  await press(page, 'Continue');
  await sees(page, 'Create your first show');
  await inspect(page, 'live-first-steps');
  await page.getByRole('link', { name: 'Create a show' }).click();
  await fill(page, {
    Title: 'Hamlet',
    Venue: 'Town Theatre',
    Start: '2047-06-14T19:30',
    'Time zone': 'Europe/Berlin',
  });
  await press(page, 'Create draft');
  await page.getByLabel('CSV file').setInputFiles({
    name: 'hall.csv',
    mimeType: 'text/csv',
    buffer: Buffer.from(
      'section,row,seat,category\nStalls,A,1,Stalls\nStalls,A,2,Stalls\nStalls,A,3,Stalls\n',
    ),
  });
  await page.getByLabel(/^Price of/).fill('25');
  await press(page, 'Import 3 seats');
  await sees(page, 'This show has 3 seats');
  await press(page, 'Publish');
  await page
    .getByRole('main')
    .getByRole('button', { name: 'Publish', exact: true })
    .waitFor({ state: 'detached' });
  await owner.goto('/office');
  const show =
    (await page.getByRole('link', { name: 'Make a trial purchase' }).getAttribute('href')) ?? '';

  const guest = await Visitor.arrive(browser, url, 'guest@theatre.test', {
    viewport: { width: 390, height: 844 },
  });
  await interceptStripe(guest.context, stripe.ledger);
  await guest.page.goto(unused);
  await press(guest.page, 'Continue');
  await sees(guest.page, 'This link has expired or was already used');
  await guest.goto('/');
  await guest.page.getByRole('link', { name: 'Hamlet' }).waitFor();
  expect(
    await guest.page.getByRole('link', { name: /^(Sell|Control room|Back office)/ }).count(),
  ).toBe(0);
  await inspect(guest.page, 'live-programme');
  await guest.goto(show);
  await guest.page.getByLabel('Number of tickets').first().fill('2');
  await press(guest.page, 'Continue as a guest');
  await fill(guest.page, { 'Your name': 'A. Guest', 'E-mail': guest.email });
  await press(guest.page, 'Reserve 2 tickets for €50.00');
  await guest.page.getByLabel('Card number').fill(card_numbers.visa);
  await press(guest.page, 'Pay €50.00');
  const mail = await inbox.take(guest.email, /^Your tickets/);
  expect([codesIn(mail.pdf).length, mail.text.includes(`${url}/orders/`)]).toEqual([2, true]);

  await owner.goto('/');
  await page.getByRole('link', { name: 'Back office' }).click();
  await sees(page, 'Coming dates');
  expect(await page.getByText('Set up your shop').count()).toBe(0);
  expect(unwell((await shell('usher doctor')).text)).toEqual(['backup']);
  expect(
    await succeeds(
      `USHER_OPERATOR_TOKEN=${token()} usher payments reconcile --node http://127.0.0.1:3000`,
    ),
  ).toContain('0 differences');
  expect(await typeErrors(stripe.calls)).toEqual([]);
  expect([...owner.problems, ...guest.problems]).toEqual([]);
  const secrets = [
    ...read('/etc/usher/environment')
      .toString()
      .matchAll(/^\w+=(.+)$/gm),
  ].map(([, value = '']) => value);
  expect(
    secrets.filter((secret) =>
      `${read('usher.log').toString()}${read('caddy.log').toString()}`.includes(secret),
    ),
  ).toEqual([]);
}, 240_000);

async function replaceCaddyByNginx(): Promise<void> {
  const issued = (await succeeds(`find /var/lib/caddy -name ${host}.crt`)).trim();
  const site = read('/usr/share/doc/usher/examples/nginx.conf')
    .toString()
    .replaceAll('tickets.example.com', host);
  writeFileSync(
    '/etc/nginx/conf.d/usher.conf',
    site
      .replace(/\S+fullchain\.pem/, issued)
      .replace(/\S+privkey\.pem/, issued.replace(/crt$/, 'key'))
      .replace(/ *listen \[::\].*\n/g, ''),
  );
  await succeeds(
    'kill -KILL "$(cat caddy.pid)"; while curl -s -o /dev/null 127.0.0.1:2019 || curl -s -o /dev/null 127.0.0.1:80; do sleep 0.2; done',
  );
  await succeeds(
    'cp /usr/share/doc/usher/examples/nginx-main.conf /etc/nginx/nginx.conf && nginx </dev/null >nginx.log 2>&1',
  );
}

describe.each(['Caddy', 'nginx'])('from another machine, through %s', (proxy) => {
  test('every page of the operator works, also with a large logo', async () => {
    if (proxy === 'nginx') await replaceCaddyByNginx();
    const refused: string[] = [];
    await owner.goto('/operator');
    page.on(
      'response',
      (response) =>
        response.status() >= 400 &&
        !response.url().endsWith('/nodes') &&
        refused.push(`${response.status()} ${response.url()}`),
    );
    await page.getByLabel('Address, or ID of a user or an order').fill(owner.email);
    await page.getByLabel('Reason').first().fill(`Through ${proxy}`);
    await press(page, 'Look up');
    await page
      .getByRole('listitem')
      .filter({ hasText: `Through ${proxy}` })
      .getByText(owner.email)
      .waitFor();
    for (const [tab, text] of Object.entries({
      Orders: 'Hamlet',
      Money: 'Hamlet|Gateway|Stripe',
      Mail: 'wait',
      Operators: 'Has a second factor',
      Events: 'Event feed',
      Engine: 'Requests',
      Identity: 'Legal pages',
    })) {
      await goTo(page, tab);
      await sees(page, new RegExp(text));
      if (tab !== 'Events') continue;
      await press(page, 'From the beginning');
      await page.getByRole('listitem').filter({ hasText: 'payment:created' }).first().waitFor();
    }
    writeFileSync(join(home, 'noise'), randomBytes(600 * 600 * 3));
    await succeeds('vips rawload noise logo.png 600 600 3');
    const upload = page.waitForResponse('**/api/admin/shop/logo');
    await page.getByLabel('Logo file').setInputFiles(join(home, 'logo.png'));
    expect((await upload).status()).toBe(200);
    expect(refused).toEqual([]);
    page.removeAllListeners('response');
  });

  test('each route that the operator’s pages may call reaches the shop as an operator', async () => {
    const cookie = (await owner.context.cookies())
      .map(({ name, value }) => `${name}=${value}`)
      .join('; ');
    const description = read(join(repository, 'docs/openapi.yaml')).toString();
    const routes = [...description.matchAll(/^ {2}(\/api\/admin\/\S+):\n((?: {4}.*\n|\n)*)/gm)]
      .flatMap(([, path = '', body = '']) =>
        [...body.matchAll(/^ {4}(get|put|post|delete):/gm)].map(
          ([, method = '']) =>
            [method.toUpperCase(), path.replace(/\{\w+\}/g, '0'.repeat(24))] as const,
        ),
      )
      .filter(([, path]) => !/^\/api\/admin\/(cluster|backup|tokens)/.test(path));
    expect(routes.length).toBeGreaterThan(40);
    for (const [method, path] of routes) {
      // A body that is no JSON keeps most writes from changing the shop.
      const { status } = await fetch(url + path, {
        method,
        headers: { cookie, 'Usher-Role': 'operator', 'Content-Type': 'application/json' },
        body: method === 'GET' ? null : '{',
      });
      expect([401, 403], `${method} ${path}`).not.toContain(status);
    }
  });

  test('the token, monitoring, backups and the cluster stay on the server', async () => {
    const status = async (path: string, more = '') =>
      Number(
        await succeeds(
          `curl -s -o /dev/null -w '%{http_code}' --path-as-is --http1.1 -H 'Authorization: Bearer ${token()}' ${more} '${url}${path}'`,
        ),
      );
    const local = `--resolve ${host}:443:127.0.0.1`;
    expect([await status('/api/admin/stats', local), await status('/metrics', local)]).toEqual([
      200, 200,
    ]);
    for (const more of [
      '',
      "-H 'Usher-Remote;'",
      "-H 'Connection: Usher-Remote'",
      "-H 'X-Forwarded-For: 127.0.0.1'",
    ])
      expect(await status('/api/admin/stats', more), more).toBe(401);
    expect(await status('/api/subscriptions')).toBe(401);
    for (const path of [
      '/metrics',
      '/METRICS/',
      '//metrics',
      '/%6detrics',
      '/readyz',
      '/api/admin/backup',
      '/API/admin/Cluster/nodes',
    ])
      expect(await status(path), path).toBe(403);
  });
});

test('a command on the server lets a locked-out operator back in', async () => {
  const again = await Visitor.arrive(browser, url, owner.email);
  await again.page.goto(
    (await succeeds(`sudo usher operator link --remove-second-factor ${owner.email}`)).trim(),
  );
  await press(again.page, 'Continue');
  await setUpSecondFactor(again.page);
  await sees(again.page, 'Removed second factor');
  await inspect(again.page, 'live-control-room');
});
