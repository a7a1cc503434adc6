// The one way to the server. Every failure is one of two errors: ApiError (the server answered) and
// Unreachable (it did not, so whether a command happened is not known).
import { t } from '@lingui/core/macro';
import { actsFor } from './actsFor';
import { isEmbedded } from './embedded';
import { durationText } from './format';
import { guestToken } from './guest';
import { languageHeader } from './language';
import type { ErrorEntry } from './schema';
import { noteCompleteness } from './incomplete';

export class ApiError extends Error {
  constructor(
    readonly status: number,
    readonly errors: ErrorEntry[],
    readonly retryAfterMs: number, // 0: it does not say
  ) {
    super(errors[0]?.message ?? t`Something went wrong here.`);
  }
}

export class Unreachable extends Error {}

/** The server could not do it now; asking again may help. A limit on holds is a refusal with its own message. */
export function isTransient(error: unknown): boolean {
  return (
    error instanceof Unreachable ||
    (error instanceof ApiError && (error.status >= 500 || (error.status === 429 && !hasCode(error, 'too_many_holds', 'allowance_used_up'))))
  );
}

export function hasCode(error: unknown, ...codes: string[]): boolean {
  return error instanceof ApiError && codes.includes(error.errors[0]?.code ?? '');
}

export function hasStatus(error: unknown, status: number): error is ApiError {
  return error instanceof ApiError && error.status === status;
}

/**
 * Whether the server said this. `code` is the stable name of an error; a server that sends none (the
 * course profile) is understood by its status alone.
 */
export function isRefusal(error: unknown, code: string, status: number): error is ApiError {
  if (!hasStatus(error, status)) return false;
  const codes = error.errors.map((entry) => entry.code).filter((each) => each !== undefined);
  return codes.length === 0 || codes.includes(code);
}

/** The write was based on a version that is not the newest any more. */
export const isStale = (error: unknown): error is ApiError => isRefusal(error, 'stale_version', 412);

/** What a person is told, one entry for each thing that is wrong. */
export function errorEntries(error: unknown): ErrorEntry[] {
  if (error instanceof ApiError && !isTransient(error)) return error.errors;
  if (hasStatus(error, 429) && error.retryAfterMs) return [{ message: t`Too many attempts. Try again in ${{ wait: durationText(error.retryAfterMs) }}.` }];
  if (isTransient(error)) return [{ message: t`The box office did not answer. Try again: it will only count once.` }];
  return [{ message: error instanceof Error ? error.message : t`Something went wrong here.` }];
}

export interface Answer<T> {
  data: T;
  rest: string | null; // the address of what follows: Link: <...>; rel="next"
  next: string | null; // its cursor
}

export interface Options {
  body?: unknown;
  idempotencyKey?: string;
  ifMatch?: number;
  bearer?: string;
  visitor?: string; // whose turn in a waiting room the user keeps (lib/visitor.ts)
  own?: boolean; // it reads what is the signed-in user's own
  actsFor?: string | null; // a user's id; whoever is shown as signed in, unless it says otherwise
  organisation?: string; // that a seller's request is for (lib/seller.ts); the user's own, unless it says otherwise
  fresh?: boolean; // past the browser's cache: the answer says how much time is left
  patience_ms?: number; // then the server is unreachable
  signal?: AbortSignal;
}

/** In place of the operator token: the signed-in account acts as an operator. */
export const as_operator = 'own account';

export const authorization = (bearer: string): [name: string, value: string] => (bearer === as_operator ? ['Usher-Role', 'operator'] : ['Authorization', `Bearer ${bearer}`]);

type Method = 'GET' | 'POST' | 'PUT' | 'DELETE';

const answer_ms_max = 30_000;

let shown: string | null = null; // the user whom this page shows as signed in
let doubt: () => void = () => undefined;

/** Says as whom this page shows itself: nothing is asked for in another's name. */
export function actAs(user: string | null): void {
  shown = user;
}

/** Calls `look` when the server refuses this page's user: the session may be another's by now. */
export function onDoubt(look: () => void): () => void {
  doubt = look;
  return () => (doubt = () => undefined);
}

let askToSignIn: (() => Promise<boolean>) | undefined;

/** Calls `ask` when a request needs a recent sign-in, and repeats the request if that succeeds. */
export function onOldSession(ask: () => Promise<boolean>): () => void {
  askToSignIn = ask;
  return () => (askToSignIn = undefined);
}

// After a restore, ETags end in a mark of the shop's history. The page keeps the mark under which
// it loaded its data until a write is refused, so a restore never goes unnoticed.
let historyMark: string | undefined;

function noteHistory(response: Response): void {
  const tag = /^(?:W\/)?"[0-9a-f]+(-[0-9a-f]{8})?"$/.exec(response.headers.get('ETag') ?? '');
  if (tag && (historyMark === undefined || response.status === 412)) historyMark = tag[1] ?? '';
}

export async function send<T>(method: Method, path: string, options: Options = {}): Promise<Answer<T>> {
  const isPrivate = options.own ?? method !== 'GET';
  const headers = new Headers({
    Accept: 'application/json',
    Prefer: 'partial',
    ...languageHeader(),
    ...(isPrivate ? actsFor(options.actsFor === undefined ? shown : options.actsFor) : {}),
  });
  if (options.body !== undefined) headers.set('Content-Type', 'application/json');
  if (options.idempotencyKey) headers.set('Idempotency-Key', options.idempotencyKey);
  if (options.ifMatch !== undefined) headers.set('If-Match', `"${options.ifMatch}${historyMark ?? ''}"`);
  if (options.organisation) headers.set('Usher-Organisation', options.organisation);
  if (options.visitor) headers.set('Usher-Visitor-Token', options.visitor);
  const bearer = options.bearer ?? (isPrivate && guestToken());
  if (bearer) headers.set(...authorization(bearer));

  const init: RequestInit = { method, headers };
  if (options.body !== undefined) init.body = JSON.stringify(options.body);
  if (isEmbedded()) init.credentials = 'omit';
  if (options.fresh) init.cache = 'no-store';
  const timeUp = new AbortController();
  const timer = setTimeout(() => timeUp.abort(), options.patience_ms ?? answer_ms_max);
  const giveUp = () => timeUp.abort();
  options.signal?.addEventListener('abort', giveUp);
  init.signal = timeUp.signal;

  let response: Response;
  let text: string;
  try {
    response = await fetch(path, init);
    text = await response.text();
  } catch (error) {
    if (options.signal?.aborted) throw error; // the caller wanted that
    throw new Unreachable();
  } finally {
    clearTimeout(timer);
    options.signal?.removeEventListener('abort', giveUp);
  }

  noteHistory(response);
  noteCompleteness(response);
  const body = parse(text);
  if (response.ok && text && body === undefined) throw new Unreachable(); // it was something else that answered
  if (response.status === 401 && isPrivate && !options.bearer) doubt();
  if (!response.ok) {
    const error = apiError(response, body);
    if (hasCode(error, 'recent_sign_in_required') && (await askToSignIn?.())) return send(method, path, options);
    throw error;
  }
  const link = response.headers.get('Link');
  return { data: body as T, rest: nextAddress(link), next: nextCursor(link) };
}

/** A whole list: of a long one the server gives so many rows at once. */
export async function sendForAll<T>(path: string, options: Options): Promise<T[]> {
  const { data, rest } = await send<T[]>('GET', path, options);
  return rest ? data.concat(await sendForAll<T>(rest, options)) : data;
}

// A proxy in front of the node, or a hotel's sign-in page, may answer with a page of its own: no JSON.
function parse(text: string): unknown {
  if (text === '') return undefined;
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return undefined;
  }
}

function apiError(response: Response, body: unknown): ApiError {
  const { errors } = (body ?? {}) as { errors?: ErrorEntry[] };
  const entries = Array.isArray(errors) && errors.length > 0 ? errors : [{ message: t`Something went wrong here.` }];
  return new ApiError(response.status, entries, Number(response.headers.get('Retry-After')) * 1000 || 0);
}

const asked_ms_max = 60_000;

/** How long to wait before asking again: a while of our own, or for as long as the server wants. */
export function waitAfter(error: unknown, own_ms: number): number {
  const asked_ms = error instanceof ApiError ? Math.min(error.retryAfterMs, asked_ms_max) : 0;
  return Math.max(own_ms * (0.75 + Math.random() / 2), asked_ms);
}

const nextAddress = (link: string | null) => /<([^>]*)>\s*;[^,]*\brel="?next"?/.exec(link ?? '')?.[1] ?? null;

export function nextCursor(link: string | null): string | null {
  const address = nextAddress(link);
  return address && new URL(address, 'http://any').searchParams.get('after');
}

// ---- commands: tried again by themselves, always as the same request

const retry_wait_ms = [400, 1_000, 2_000, 4_000];
const patience_ms = 10_000; // a person who would have to wait for longer is told so

/**
 * Sends a command until the answer is definite, or gives up after some seconds. Safe because a
 * repeat is the same request: POST carries its Idempotency-Key, PUT and DELETE their If-Match.
 */
export async function command<T>(
  method: 'POST' | 'PUT' | 'DELETE',
  path: string,
  options: Options,
): Promise<T> {
  const asNow = { actsFor: shown, bearer: guestToken(), ...options }; // also when somebody else signs in between two tries
  for (let tries = 0; ; ++tries) {
    try {
      return (await send<T>(method, path, asNow)).data;
    } catch (error) {
      const wait_ms = waitAfter(error, retry_wait_ms[tries] ?? Infinity);
      if (wait_ms > patience_ms || !isTransient(error)) throw error;
      await new Promise((resolve) => setTimeout(resolve, wait_ms));
    }
  }
}
