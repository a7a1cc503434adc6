// Real nodes in front of a Stripe stand-in, and callers of their API.
import { execFile, execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ErrorEntry } from '../../src/lib/schema.ts';
import { type StandInOptions, StripeStandIn } from '../stripe/standIn.ts';
import { webhook_secret } from '../stripe/webhooks.ts';
import { Client, newEmail } from '../support/client.ts';
import { Inbox } from '../support/mail.ts';
import { builtPage, freePort, Node, operator_token, repository, roomy, setFlags, shopBinary } from '../support/node.ts';

export type Settings = Record<string, string | number | boolean>;

export interface ShopOptions {
  nodes?: number;
  /** A live shop, with the default allowances. Otherwise it has Stripe's test key. */
  production?: boolean;
  /** By default the nodes serve only the API. */
  withPage?: boolean;
  /** 'sent' (the default): Stripe delivers events. 'manual': the test does. 'off': the nodes have no secret. */
  webhooks?: 'sent' | 'manual' | 'off';
  settings?: Settings;
  secrets?: NodeJS.ProcessEnv;
  stripe?: StandInOptions;
}

export interface Answer<T> {
  status: number;
  headers: Headers;
  body: T;
  code: string | undefined; // of the first error
}

type HeaderValues = Record<string, string>;

export class Caller {
  private readonly url: string;
  private readonly credentials: HeaderValues;

  constructor(url: string, credentials: HeaderValues) {
    this.url = url;
    this.credentials = credentials;
  }

  at(node: Node): Caller {
    return new Caller(node.url, this.credentials);
  }

  async call<T = { id: string }>(method: string, path: string, body?: object, extra: HeaderValues = {}): Promise<Answer<T>> {
    const headers = { 'Content-Type': 'application/json', ...this.credentials, ...extra };
    const response = await fetch(this.url + path, { method, headers, body: JSON.stringify(body) });
    const parsed = JSON.parse((await response.text()) || '{}') as T & { errors?: ErrorEntry[] };
    return { status: response.status, headers: response.headers, body: parsed, code: parsed.errors?.[0]?.code };
  }

  async importSeats(showId: string, csv: string): Promise<void> {
    const response = await fetch(`${this.url}/api/shows/${showId}/seats`, { method: 'PUT', headers: { 'Content-Type': 'text/csv', ...this.credentials }, body: csv });
    if (!response.ok) throw new Error(`The seats were refused: ${response.status} ${await response.text()}`);
  }

  /** The body of a request that must succeed. */
  async ok<T = { id: string }>(method: string, path: string, body?: object): Promise<T> {
    const answer = await this.call<T>(method, path, body);
    if (answer.status >= 300) throw new Error(`${method} ${path}: ${answer.status} ${JSON.stringify(answer.body)}`);
    return answer.body;
  }
}

// A live shop accepts only an https gateway.
export function selfSigned(folder: string): { key: Buffer; cert: Buffer } {
  const request = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /CN=stand-in -addext subjectAltName=IP:127.0.0.1';
  execFileSync('openssl', [...request.split(' '), '-keyout', 'key.pem', '-out', 'cert.pem'], { cwd: folder, stdio: 'pipe' });
  return { key: readFileSync(join(folder, 'key.pem')), cert: readFileSync(join(folder, 'cert.pem')) };
}

export class Shop {
  readonly nodes: Node[] = [];
  readonly stripe: StripeStandIn;
  private readonly folder: string;
  private options: ShopOptions;
  private inbox?: Inbox; // of a live shop whose test has none

  private constructor(stripe: StripeStandIn, folder: string, options: ShopOptions) {
    this.stripe = stripe;
    this.folder = folder;
    this.options = options;
  }

  static async open(options: ShopOptions = {}): Promise<Shop> {
    const folder = mkdtempSync(join(tmpdir(), 'usher-stripe-'));
    const shop = new Shop(await StripeStandIn.start({ tls: selfSigned(folder), testMode: !options.production, ...options.stripe }), folder, options);
    try {
      const links = await Promise.all(Array.from({ length: options.nodes ?? 1 }, async () => `127.0.0.1:${await freePort()}`));
      for (const index of links.keys()) {
        const cluster = links.length > 1 ? ['--set', `cluster.first_nodes=${links.join()}`, '--set', `cluster.node=${index + 1}`] : [];
        shop.nodes.push(await Node.prepare(shopBinary(), ['--set', `web.folder=${options.withPage ? builtPage() : ''}`, ...cluster], '/readyz'));
      }
      await shop.resumeAll();
    } catch (error) {
      await shop.close();
      throw error;
    }
    if ((options.webhooks ?? 'sent') === 'sent') shop.stripe.webhooks.urls = shop.nodes.map((_, index) => shop.webhookUrl(index));
    return shop;
  }

  /** Indexes wrap around, so a counter spreads requests over the nodes. */
  node(index = 0): Node {
    return this.nodes[index % this.nodes.length] as Node;
  }

  webhookUrl(index = 0): string {
    return `${this.node(index).url}/api/payments/webhook`;
  }

  get operator(): Caller {
    return new Caller(this.node().url, { Authorization: `Bearer ${operator_token}` });
  }

  async person(): Promise<Caller> {
    const client = await Client.signUp(this.node().url, newEmail('person'));
    const { name, value } = client.sessionCookie;
    return this.confirmed(new Caller(this.node().url, { Cookie: `${name}=${value}` }), client.email);
  }

  /** Opens the link in the mail that a sign-up has caused, if the shop sends mail. */
  async confirmed(caller: Caller, email: string): Promise<Caller> {
    const inbox = this.inbox ?? Inbox.at(String(this.options.settings?.['mail.smtp_url']));
    const mail = await inbox?.take(email, /^Confirm/);
    if (mail) await caller.ok('POST', '/api/users/confirmation/complete', { token: /#token=(\w+)/.exec(mail.text)?.[1] });
    return caller;
  }

  /** The same for somebody in a browser, who opens the link on another device. */
  async confirm({ email }: { email: string }): Promise<void> {
    await this.confirmed(new Caller(this.node().url, {}), email);
  }

  resume(node: Node): Promise<void> {
    const { production, webhooks, settings, secrets } = this.options;
    const facts = { 'payments.currency': 'usd', 'mail.from': 'tickets@tickets.example', 'archive.url': `file://${join(this.folder, 'archive')}` };
    const all: Settings = {
      ...(production ? facts : { ...roomy, 'log.access': false }),
      'payments.stripe_publishable_key': this.stripe.publishableKey,
      ...settings,
      'payments.stripe_base_url': this.stripe.url,
      'payments.stripe_ca_file': join(this.folder, 'cert.pem'),
    };
    const profile = production ? ['--config', join(repository, 'config/production.toml'), ...(this.inbox?.args() ?? [])] : [];
    const env = {
      STRIPE_KEY: all['payments.gateway'] === 'sandbox' ? undefined : this.stripe.secretKey,
      STRIPE_WEBHOOK_SECRET: webhooks === 'off' ? undefined : webhook_secret,
      USHER_DATA_KEY: production ? 'a data key of the browser tests that is long enough' : undefined,
      ...secrets,
    };
    return node.resume([...profile, ...setFlags(all)], env);
  }

  private async resumeAll(): Promise<void> {
    const { production, settings } = this.options;
    if (production && !settings?.['mail.smtp_url']) this.inbox ??= await Inbox.start();
    await Promise.all(this.nodes.map((node) => this.resume(node)));
  }

  /** Kills every node and starts it again with these changes. */
  async restart(changes: Pick<ShopOptions, 'production' | 'settings'> = {}): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.kill()));
    this.options = { ...this.options, ...changes, settings: { ...this.options.settings, ...changes.settings } };
    await this.resumeAll();
  }

  /** Backs up a standalone node, and returns a function that replaces its data by that backup. */
  async backUp(): Promise<() => Promise<void>> {
    const { folder } = await this.operator.ok<{ folder: string }>('POST', '/api/admin/backup');
    const data = folder.replace(/\.backups$/, '');
    return async () => {
      await this.node().kill();
      rmSync(data, { recursive: true });
      execFileSync(shopBinary(), ['restore', folder, data], { stdio: 'pipe' });
      await this.resume(this.node());
    };
  }

  reconcile(...flags: string[]): Promise<{ exitCode: number; output: string; progress: string }> {
    const env = { ...process.env, USHER_OPERATOR_TOKEN: operator_token };
    return new Promise((done) => {
      execFile(shopBinary(), ['payments', 'reconcile', '--node', this.node().url, ...flags], { env }, (error, output, progress) =>
        done({ exitCode: error ? Number(error.code ?? NaN) : 0, output, progress }),
      );
    });
  }

  /** The sum of a metric over all labels and nodes. */
  async metric(name: string): Promise<number> {
    const headers = { Authorization: `Bearer ${operator_token}` };
    const pages = await Promise.all(this.nodes.map(async ({ url }) => (await fetch(`${url}/metrics`, { headers })).text()));
    const samples = [...pages.join('\n').matchAll(new RegExp(`^${name}(?:\\{.*\\})? (\\S+)$`, 'gm'))];
    if (samples.length === 0) throw new Error(`no metric ${name}`);
    return samples.reduce((sum, [, value]) => sum + Number(value), 0);
  }

  async close(): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.kill().then(() => node.stop())));
    this.stripe.stop();
    this.inbox?.stop();
    rmSync(this.folder, { recursive: true });
  }
}
