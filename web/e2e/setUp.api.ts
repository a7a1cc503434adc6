// `usher init` and `usher doctor --stripe-trial`, against the stand-in for Stripe.
import { execFile } from 'node:child_process';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { selfSigned } from './payments/shop';
import { typeErrors } from './stripe/parameters';
import { errorReply, type StandInOptions, StripeStandIn } from './stripe/standIn';
import { webhook_secret } from './stripe/webhooks';
import { repository, shopBinary } from './support/node';

const own_site = 'www.theatre.test {\n\tfile_server\n}\n';

async function server(options: StandInOptions = {}) {
  const root = mkdtempSync(join(tmpdir(), 'usher-init-'));
  const stripe = await StripeStandIn.start({ tls: selfSigned(root), ...options });
  onTestFinished(() => {
    stripe.stop();
    rmSync(root, { recursive: true });
  });
  for (const folder of ['usher', 'caddy']) mkdirSync(join(root, folder));
  copyFileSync(join(repository, 'config/production.toml'), join(root, 'usher/production.toml'));
  writeFileSync(join(root, 'caddy/Caddyfile'), own_site);
  const standIn = [
    '--folder',
    'usher',
    '--set',
    `payments.stripe_base_url=${stripe.url}`,
    '--set',
    `payments.stripe_ca_file=${root}/cert.pem`,
  ];
  const run = (words: string[], env: object, input = '') =>
    new Promise<{ status: number; text: string }>((done) => {
      execFile(
        shopBinary(),
        [...words, ...standIn],
        { cwd: root, env: { ...env } },
        (error, out, err) => done({ status: Number(error?.code ?? 0), text: out + err }),
      ).stdin?.end(input);
    });
  const flags = {
    host: 'tickets.theatre.test',
    email: 'ann@theatre.test',
    currency: 'EUR',
    smtp: 'mail.theatre.test',
    archive: '/var/lib/usher.archive',
    'stripe-publishable-key': stripe.publishableKey,
  };
  const init = (changes: object = {}, env: object = {}, more = ['--caddy', 'caddy']) =>
    run(
      [
        'init',
        ...Object.entries({ ...flags, ...changes }).flatMap(([name, value]) => [
          `--${name}`,
          value,
        ]),
        ...more,
      ],
      { STRIPE_KEY: stripe.secretKey, ...env },
    );
  const read = (file: string) => readFileSync(join(root, file), 'utf8');
  return {
    root,
    stripe,
    run,
    init,
    read,
    files: () =>
      ['usher/production.toml', 'usher/environment', 'caddy/Caddyfile', 'caddy/usher.caddy'].map(
        read,
      ),
  };
}

test('with flags it writes secrets, settings and a site for Caddy, and registers at Stripe', async () => {
  const { root, stripe, init, read } = await server();
  const { status, text } = await init();
  expect(status, text).toBe(0);
  const secrets = [
    ...read('usher/environment').matchAll(
      /^(?:JWT_KEY|USHER_DATA_KEY|USHER_OPERATOR_TOKEN)=([0-9a-f]{64})$/gm,
    ),
  ].map(([, value = '']) => value);
  expect(new Set(secrets).size).toBe(3);
  expect(read('usher/environment')).toContain(`\nSTRIPE_WEBHOOK_SECRET=${webhook_secret}\n`);
  for (const secret of [...secrets, webhook_secret, stripe.secretKey])
    expect(text).not.toContain(secret);
  expect(
    ['environment', 'production.toml'].map(
      (name) => statSync(join(root, 'usher', name)).mode & 0o044,
    ),
  ).toEqual([0, 0o044]);
  for (const line of [
    'public_url = "https://tickets.theatre.test"',
    'currency = "eur"',
    'smtp_url = "smtp://mail.theatre.test:587"',
    'from = "ann@theatre.test"',
    'single_venue = true',
    'url = "file:///var/lib/usher.archive"',
  ])
    expect(read('usher/production.toml').split('\n')).toContain(line);
  expect(read('caddy/Caddyfile')).toBe(`${own_site}\nimport usher.caddy\n`);
  expect(read('caddy/usher.caddy')).toContain('\ntickets.theatre.test {\n');
  expect([...stripe.ledger.webhookEndpoints.values()]).toMatchObject([
    { url: 'https://tickets.theatre.test/api/payments/webhook' },
  ]);
  expect([...stripe.ledger.domains.values()]).toMatchObject([
    { domain_name: 'tickets.theatre.test' },
  ]);
  expect(await typeErrors(stripe.calls)).toEqual([]);
  expect(text).toMatch(
    /Keep a copy of usher\/environment[^]*https:\/\/tickets\.theatre\.test\/auth\/link#token=\w+\n$/,
  );
});

test('it asks for what is not given, and reads answers as people type them', async () => {
  const { stripe, run, read } = await server();
  const answers = [
    'ann@theatre.test ',
    'HTTPS://Tickets.Theatre.test/',
    'No',
    ' chf',
    'mail.theatre.test:465',
    'ann',
    '',
    's3://bucket/shop',
    stripe.publishableKey,
    stripe.secretKey,
    `it's "a" $ecret `,
    'id',
    'a b#c',
    'eu-1',
  ];
  const { status, text } = await run(['init', '--no-caddy'], {}, `\ufeff${answers.join('\r\n')}`);
  expect(status, text).toBe(0);
  expect(read('usher/production.toml').split('\n')).toEqual(
    expect.arrayContaining([
      'public_url = "https://tickets.theatre.test"',
      'single_venue = false',
      'smtp_url = "smtps://mail.theatre.test:465"',
    ]),
  );
  expect(read('usher/environment').split('\n')).toEqual(
    expect.arrayContaining([
      String.raw`SMTP_PASSWORD="it's \"a\" \$ecret "`,
      "AWS_SECRET_ACCESS_KEY='a b#c'",
      'AWS_REGION=eu-1',
    ]),
  );
  expect(read('caddy/Caddyfile')).toBe(own_site);
});

test('it overwrites nothing, and a repeat changes nothing', async () => {
  const { root, stripe, init, read, files } = await server();
  const mine = `\ufeff# Mine\r\nJWT_KEY = "${'k'.repeat(40)}"\r\nUSHER_DATA_KEY=\r\n`;
  writeFileSync(join(root, 'usher/environment'), mine);
  await init();
  expect(read('usher/environment').match(/JWT_KEY/g)).toHaveLength(1);
  expect(read('usher/environment')).toContain(mine.replace('USHER_DATA_KEY=\r\n', ''));
  const before = files();
  expect(await init({}, { STRIPE_KEY: 'sk_live_another' })).toEqual({
    status: 0,
    text: expect.stringContaining('STRIPE_KEY is already set') as string,
  });
  expect(await init({ currency: 'usd' })).toEqual({
    status: 1,
    text: expect.stringContaining('payments.currency is already "eur"') as string,
  });
  expect([files(), stripe.ledger.webhookEndpoints.size, stripe.ledger.domains.size]).toEqual([
    before,
    1,
    1,
  ]);
});

test('a file with old Mac line ends keeps its secrets', async () => {
  const { root, init, read } = await server();
  writeFileSync(join(root, 'usher/environment'), `# Mine\rJWT_KEY=${'k'.repeat(40)}\r`);
  await init();
  expect(read('usher/environment').match(/JWT_KEY/g)).toHaveLength(1);
});

test('a shop that has data gets no new data key unasked', async () => {
  const { root, init, read } = await server();
  const archive = join(root, 'caddy'); // any folder with a file
  expect(await init({ archive })).toEqual({
    status: 1,
    text: expect.stringContaining('USHER_DATA_KEY needs an answer') as string,
  });
  expect((await init({ archive }, { USHER_DATA_KEY: 'd'.repeat(40) })).status).toBe(0);
  expect(read('usher/environment')).toContain(`USHER_DATA_KEY=${'d'.repeat(40)}`);
});

test.each([
  [{ host: 'theatre.test/tickets' }, {}, '--host must be a host name'],
  [{ host: 'http://theatre.test' }, {}, '--host must be a host name'],
  [{ host: 'a.test {\nb' }, {}, '--host must not have a control character'],
  [{ host: 'a'.repeat(1025) }, {}, '--host is longer than'],
  [{ email: 'ann' }, {}, '--email must be an e-mail address'],
  [{ currency: 'euro' }, {}, '--currency must be'],
  [{ venue: 'perhaps' }, {}, '--venue must be yes or no'],
  [{ smtp: '' }, {}, '--smtp needs an answer'],
  [{ 'smtp-user': 'ann' }, {}, 'SMTP_PASSWORD needs an answer'],
  [
    { 'stripe-publishable-key': 'pk_test_one' },
    { STRIPE_KEY: 'sk_test_one' },
    'must not be a test key',
  ],
  [{}, { STRIPE_KEY: 'pk_live_one' }, 'STRIPE_KEY must be the secret key'],
  [{ archive: 'backups' }, {}, '--archive must be a directory that begins with /'],
  [{}, { STRIPE_KEY: 'sk_live_mistyped' }, 'Stripe does not know this STRIPE_KEY'],
])('a wrong answer is named, and no secret is saved: %#', async (flags, env, complaint) => {
  const { root, init } = await server();
  expect(await init(flags, env)).toEqual({
    status: 1,
    text: expect.stringContaining(complaint) as string,
  });
  expect(existsSync(join(root, 'usher/environment'))).toBe(false);
});

test('after a failure at Stripe, a repeat does the rest', async () => {
  const { stripe, init, read } = await server();
  stripe.failOnce('POST /v1/webhook_endpoints', () => errorReply(500, 'api_error'));
  expect(await init()).toEqual({
    status: 1,
    text: expect.stringContaining('FAILED: The webhook is not registered') as string,
  });
  const key = /^JWT_KEY=.*$/m.exec(read('usher/environment'))?.[0];
  expect((await init()).status).toBe(0);
  expect(read('usher/environment').split('\n')).toEqual(
    expect.arrayContaining([key, `STRIPE_WEBHOOK_SECRET=${webhook_secret}`]),
  );
});

test('a lost reply to the registration of the webhook still gives one webhook and its secret', async () => {
  const { stripe, init, read } = await server();
  stripe.failOnce('POST /v1/webhook_endpoints', (execute) => (execute(), 'reset'));
  expect((await init()).status).toBe(0);
  expect(stripe.ledger.webhookEndpoints.size).toBe(1);
  expect(read('usher/environment')).toContain(`STRIPE_WEBHOOK_SECRET=${webhook_secret}`);
});

test('it makes no second webhook for an address, whose events would all be refused', async () => {
  const { stripe, init } = await server();
  stripe.failOnce(
    'POST /v1/webhook_endpoints',
    (execute) => (execute(), errorReply(500, 'api_error')),
  );
  await init();
  expect((await init()).text).toContain('Stripe already has one');
  expect((await init({}, { STRIPE_WEBHOOK_SECRET: webhook_secret })).status).toBe(0);
  expect(stripe.ledger.webhookEndpoints.size).toBe(1);
});

test('for Compose it writes the site and the services beside the settings', async () => {
  const { init, read } = await server();
  expect((await init({}, {}, ['--compose'])).text).toContain('docker compose up -d');
  expect(read('usher/compose.yml')).toBe(
    readFileSync(join(repository, 'deploy/compose/shop.yml'), 'utf8'),
  );
  expect(read('usher/Caddyfile')).toContain('\ntickets.theatre.test {\n');
  expect(read('caddy/Caddyfile')).toBe(own_site);
});

test.each(['usd', 'jpy', 'kwd', 'huf'])(
  'the trial pays, refunds and is declined in %s',
  async (currency) => {
    const { stripe, run } = await server({ testMode: true });
    const { status, text } = await run(
      ['doctor', '--stripe-trial', '--set', `payments.currency=${currency}`],
      { STRIPE_KEY: stripe.secretKey },
    );
    expect([status, text.match(/^ok /gm)?.length], text).toEqual([0, 8]);
    const [paid, declined] = stripe.ledger.intents.values();
    expect([paid?.status, declined?.status]).toEqual(['succeeded', 'canceled']);
    expect([...stripe.ledger.refunds.values()]).toMatchObject([{ amount: paid?.amount, currency }]);
  },
);

test('the trial names a wrong reply', async () => {
  const { stripe, run } = await server({ testMode: true });
  stripe.failOnce('POST /v1/refunds', (execute) => ({
    status: 200,
    body: JSON.stringify({ ...(JSON.parse(execute().body) as object), amount: 1 }),
  }));
  const { status, text } = await run(['doctor', '--stripe-trial'], {}, `${stripe.secretKey}\n`);
  expect([status, text]).toEqual([
    1,
    expect.stringMatching(/^failed +It is refunded: .* is not the one requested/m),
  ]);
});

test.each(['sk_live_stand_in', 'rk_live_one', 'pk_test_one', 'anything'])(
  'the trial refuses the key %s before any call',
  async (key) => {
    const { stripe, run } = await server();
    const { status, text } = await run(['doctor', '--stripe-trial'], { STRIPE_KEY: key });
    expect([status, text.includes(key), stripe.calls]).toEqual([1, false, []]);
    expect(text).toContain('must be a secret test key');
  },
);
