// A real node on a free port, with a data directory of its own.
import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

export const repository = fileURLToPath(new URL('../../..', import.meta.url));
const start_ms_max = 60_000;
const log_chars_max = 200_000;

export const operator_token = 'operator-token-of-the-browser-tests';

/** USHER_BIN names the shop's; what else is built lies where it does. */
function binary(name: string): string {
  const named = process.env.USHER_BIN;
  const folders = named ? [dirname(resolve(named))] : ['release', 'dev', 'asan'].map((preset) => join(repository, 'build', preset));
  const found = folders.map((folder) => join(folder, name)).find((path) => existsSync(path));
  if (!found) throw new Error(`no ${name} in ${folders.join(', ')}: build it (./dev build release) or set USHER_BIN`);
  return found;
}

export const shopBinary = (): string => (process.env.USHER_BIN ? resolve(process.env.USHER_BIN) : binary('usher'));

export function builtPage(): string {
  const dist = join(repository, 'web/dist');
  if (!existsSync(dist)) throw new Error('the page is not built: npm run build');
  return dist;
}

/** Below those that the system gives to connections: it is still free when its node comes back. */
export async function freePort(): Promise<number> {
  for (;;) {
    const port = 11_000 + Math.floor(Math.random() * 19_000); // browsers and fetch refuse 10080
    const server = createServer();
    const isFree = await new Promise<boolean>((done) => {
      server.once('error', () => done(false));
      server.listen(port, '127.0.0.1', () => done(true));
    });
    if (!isFree) continue;
    await new Promise((done) => server.close(done));
    return port;
  }
}

/** All of a test's people come from one address, so they need larger allowances than one network gets. */
export const roomy = {
  'rate.requests_per_second_per_client': 1_000_000,
  'rate.signins_per_minute_per_client': 1_000_000,
  'rate.signups_per_minute_per_client': 1_000_000,
  'orders.unpaid_places_max': 1_000_000,
  'orders.repeated_holds_max': 1_000,
  'accounts.scrypt_n': 1_024,
};

export const setFlags = (settings: object): string[] => Object.entries(settings).flatMap(([key, value]) => ['--set', `${key}=${value}`]);

/** The origins of the shop's nodes, whose responses must match the API description. */
export const shopOrigins = new Set<string>();

export class Node {
  private process: ChildProcess | null = null;
  log = ''; // what it wrote to standard error, the last part of it
  readonly url: string;
  private readonly folder: string;
  private readonly program: string;
  private readonly args: string[];
  private readonly readyAt: string; // a path that is answered with 200 once it serves

  private constructor(url: string, folder: string, program: string, args: string[], readyAt: string) {
    this.url = url;
    this.folder = folder;
    this.program = program;
    this.args = args;
    this.readyAt = readyAt;
  }

  /** `args` go to `usher serve`, such as --order-ttl 3s. */
  static async start(...args: string[]): Promise<Node> {
    return Node.serve(shopBinary(), ['--web', builtPage(), ...setFlags({ 'journal.shard_count': 4, ...roomy }), ...args], '/readyz');
  }

  /** The second application, with its own page. */
  static async startBlog(): Promise<Node> {
    return Node.serve(binary('usher-blog'), ['--page', join(repository, 'examples/blog/page')], '/moderation');
  }

  private static async serve(program: string, args: string[], readyAt: string): Promise<Node> {
    const node = await Node.prepare(program, args, readyAt);
    await node.resume();
    return node;
  }

  /** A node with a port and a folder that is not running yet. */
  static async prepare(program: string, args: string[], readyAt: string): Promise<Node> {
    const folder = mkdtempSync(join(tmpdir(), 'usher-e2e-'));
    const address = `127.0.0.1:${await freePort()}`;
    const all = ['serve', '--data', join(folder, 'data'), '--listen', address, ...args];
    if (program === shopBinary()) shopOrigins.add(`http://${address}`);
    return new Node(`http://${address}`, folder, program, all, readyAt);
  }

  get data(): string {
    return join(this.folder, 'data');
  }

  /** Starts the process, again after `kill`, over the same data and port. */
  async resume(args: string[] = [], env: NodeJS.ProcessEnv = {}): Promise<void> {
    this.process = spawn(this.program, [...this.args, ...args], {
      cwd: this.folder,
      env: { ...process.env, USHER_OPERATOR_TOKEN: operator_token, JWT_KEY: 'a key of the browser tests, long enough', STRIPE_KEY: '', ...env },
    });
    this.process.stderr?.on('data', (text: Buffer) => (this.log = (this.log + text.toString()).slice(-log_chars_max)));
    const until = Date.now() + start_ms_max;
    while (!(await this.isReady())) {
      if (this.process.exitCode !== null || Date.now() > until) throw new Error(`${this.program} did not start:\n${this.log}`);
      await new Promise((done) => setTimeout(done, 50));
    }
  }

  private async isReady(): Promise<boolean> {
    try {
      return (await fetch(`${this.url}${this.readyAt}`)).ok;
    } catch {
      return false;
    }
  }

  /** As a power cut: no warning, no farewell. */
  async kill(): Promise<void> {
    await this.end('SIGKILL');
  }

  async stop(): Promise<void> {
    await this.end('SIGTERM');
    shopOrigins.delete(this.url);
    rmSync(this.folder, { recursive: true, force: true });
  }

  private async end(signal: NodeJS.Signals): Promise<void> {
    const running = this.process;
    if (!running || running.exitCode !== null || running.signalCode !== null) return;
    const gone = new Promise((done) => running.once('exit', done));
    running.kill(signal);
    await gone;
  }
}

