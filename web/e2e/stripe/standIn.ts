// A stand-in for Stripe's API on loopback: authentication, rate limits, idempotency and injected
// faults in front of a Ledger. It keeps every party's balance, in the currency's smallest unit.
//
// Options: `fees`, `funds` and `settlement` (balance.ts), `limits`, `latency_ms` and `testMode`.
//
// The platform, `ledger.balance`:
//   earned, fees, sum(...types)   what selling has added after fees; those fees; a sum by type
//   payOut(amount?), topUp(amount), bill(amount)
//   On a short balance a transfer is refused, and a refund is pending until money arrives.
// A seller's account, from `ledger.onboard(url)`:
//   balance + paidOut             all that the seller has received
//   ledger.payOut(account, amount?), ledger.topUp(account, amount)
//   On a short balance a reversal is refused, and so is a refund that includes one.
//   ledger.requiresCardPayments   refuses new accounts that request only transfers
// A cardholder and the bank, on `ledger`:
//   spentOn(...orderIds)          paid, less refunds that have arrived and chargebacks
//   answerChallenge, settle, completeRefund, failRefund
//   openDispute(intent, amount?), openInquiry, preventDispute, closeDispute, appealDispute
// Somebody in the dashboard: ledger.createRefund, ledger.reverse.
// Faults: storeError, failOnce, faults, forgetIdempotencyKeys.
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { BalanceOptions } from './balance.ts';
import { type EndpointName, endpoints, expanded } from './endpoints.ts';
import { Ledger } from './ledger.ts';
import { ApiFailure } from './objects.ts';
import { decodeForm, type Params } from './parameters.ts';
import { WebhookSender } from './webhooks.ts';

/** Calls accepted in any one second. */
export interface Limits {
  endpoint: number;
  account: number;
}

export const default_limits: Limits = { endpoint: 25, account: 100 };

export interface StandInOptions extends BalanceOptions {
  testMode?: boolean;
  limits?: Limits; // none by default
  latency_ms?: number;
  tls?: { key: Buffer; cert: Buffer };
}

export interface Reply {
  status: number;
  body: string;
  replayed?: boolean;
}

export interface Call {
  endpoint: EndpointName;
  id: string;
  params: Params;
  key: string | undefined;
  version: string | undefined;
  at_ms: number;
  status?: number;
}

/**
 * Replaces the execution of a call. It may call `execute` now, later or never. The idempotency key
 * stores the reply that it returns. With 'reset' the connection is cut, and the key stores the
 * result of `execute`, if any.
 */
export type Fault = (execute: () => Reply, call: Call) => Reply | 'reset' | Promise<Reply | 'reset'>;

export const errorReply = (status: number, type: string, code?: string): Reply => ({ status, body: JSON.stringify({ error: { type, code, message: code ?? type } }) });

export class StripeStandIn {
  readonly ledger: Ledger;
  readonly secretKey: string;
  readonly publishableKey: string;
  readonly webhooks = new WebhookSender();
  readonly calls: Call[] = [];
  readonly faults = new Map<EndpointName, Fault>();
  private readonly server: Server;
  private readonly keys = new Map<string, { request: string; reply?: Reply }>();
  private lastSecond: Call[] = [];
  private readonly options: StandInOptions;

  private constructor(options: StandInOptions) {
    this.options = options;
    const mode = options.testMode ? 'test' : 'live';
    this.secretKey = `sk_${mode}_stand_in`;
    this.publishableKey = `pk_${mode}_stand_in`;
    this.ledger = new Ledger(!options.testMode, options);
    this.ledger.onEvent = (event) => void this.webhooks.deliver(event);
    const serve = (request: IncomingMessage, response: ServerResponse): void => void this.serve(request, response);
    this.server = options.tls ? createTlsServer(options.tls, serve) : createServer(serve);
    this.server.keepAliveTimeout = 0;
  }

  static async start(options: StandInOptions = {}): Promise<StripeStandIn> {
    const standIn = new StripeStandIn(options);
    await once(standIn.server.listen(0, '127.0.0.1'), 'listening');
    return standIn;
  }

  get port(): number {
    return (this.server.address() as AddressInfo).port;
  }

  get url(): string {
    return `${this.options.tls ? 'https' : 'http'}://127.0.0.1:${this.port}`;
  }

  failOnce(endpoint: EndpointName, fault: Fault): void {
    this.faults.set(endpoint, (execute, call) => {
      this.faults.delete(endpoint);
      return fault(execute, call);
    });
  }

  /** The next call gets 500, and so does every repeat under its key. */
  storeError(endpoint: EndpointName, outcome: 'executed' | 'not executed'): void {
    this.failOnce(endpoint, (execute) => {
      if (outcome === 'executed') execute();
      return errorReply(500, 'api_error');
    });
  }

  /** What Stripe does after 24 hours. */
  forgetIdempotencyKeys(): void {
    this.keys.clear();
  }

  stop(): void {
    this.webhooks.urls = [];
    this.server.close();
    this.server.closeAllConnections();
  }

  private async serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const body = await text(request).catch(() => null); // the caller may have been killed
    const reply = body === null ? 'reset' : await this.answer(request, body);
    if (reply === 'reset') return void response.destroy();
    response.writeHead(reply.status, { 'Content-Type': 'application/json', ...(reply.replayed ? { 'Idempotent-Replayed': 'true' } : {}) });
    response.end(reply.body);
  }

  private async answer({ method, url = '', headers }: IncomingMessage, body: string): Promise<Reply | 'reset'> {
    const [path = '', query = ''] = url.split('?');
    const id = /(?<=\/)(pi|ch|re|tr|acct)_\w+/.exec(path)?.[0] ?? '';
    const endpoint = `${method} ${id ? path.replace(id, ':id') : path}` as EndpointName;
    // The publishable key reads only an intent whose client secret it has.
    const hasClientSecret = endpoint === 'GET /v1/payment_intents/:id' && new URLSearchParams(query).get('client_secret') === this.ledger.intents.get(id)?.client_secret;
    const keys = hasClientSecret ? [this.secretKey, this.publishableKey] : [this.secretKey];
    if (!keys.some((each) => headers.authorization === `Bearer ${each}`)) return errorReply(401, 'invalid_request_error');
    if (!(endpoint in endpoints)) return errorReply(404, 'invalid_request_error', 'url_invalid');
    const isJson = endpoint.startsWith('POST /v2/');
    if (body && isJson !== Boolean(headers['content-type']?.startsWith('application/json'))) return errorReply(415, 'invalid_request_error');
    const params = isJson ? (JSON.parse(body) as Params) : decodeForm(`${query}&${body}`);
    const key = method === 'POST' ? headers['idempotency-key']?.toString() : undefined;
    const call: Call = { endpoint, id, params, key, version: headers['stripe-version']?.toString(), at_ms: performance.now() };
    this.calls.push(call);
    const reply = this.admits(call) ? await this.idempotently(call) : errorReply(429, 'invalid_request_error', 'rate_limit');
    if (reply !== 'reset') call.status = reply.status;
    return reply;
  }

  private admits(call: Call): boolean {
    const { limits } = this.options;
    if (!limits) return true;
    this.lastSecond = this.lastSecond.filter(({ at_ms }) => call.at_ms - at_ms < 1000);
    const ofEndpoint = this.lastSecond.filter(({ endpoint }) => endpoint === call.endpoint);
    if (this.lastSecond.length >= limits.account || ofEndpoint.length >= limits.endpoint) return false;
    this.lastSecond.push(call);
    return true;
  }

  private async idempotently(call: Call): Promise<Reply | 'reset'> {
    const request = JSON.stringify([call.endpoint, call.id, call.params]);
    const known = this.keys.get(call.key ?? '');
    if (known && known.request !== request) return errorReply(400, 'idempotency_error');
    if (known) return known.reply ? { ...known.reply, replayed: true } : errorReply(409, 'invalid_request_error', 'idempotency_key_in_use');
    if (call.key) this.keys.set(call.key, { request });
    if (this.options.latency_ms) await sleep(this.options.latency_ms);

    let stored: Reply | undefined;
    const execute = (): Reply => {
      const { reply, executed } = this.execute(call);
      if (executed) stored = reply;
      return reply;
    };
    const fault = this.faults.get(call.endpoint);
    const reply = fault ? await fault(execute, call) : execute();
    if (fault && reply !== 'reset' && reply.status !== 429) stored = reply;
    if (call.key && stored) this.keys.set(call.key, { request, reply: stored });
    else if (call.key) this.keys.delete(call.key);
    return reply;
  }

  private execute({ endpoint, params, id }: Call): { reply: Reply; executed: boolean } {
    try {
      const result = endpoints[endpoint].run(this.ledger, params as never, id);
      const paths = (params.expand ?? []) as string[];
      const body = paths.reduce<unknown>((value, path) => expanded(this.ledger, value, path.split('.')), result);
      return { reply: { status: 200, body: JSON.stringify(body) }, executed: true };
    } catch (failure) {
      if (!(failure instanceof ApiFailure)) throw failure;
      return { reply: { status: failure.status, body: JSON.stringify({ error: failure.error }) }, executed: failure.executed };
    }
  }
}
