// Runs before each test file, and validates every response that `fetch` gets from a shop's node.
// Violations are collected instead of thrown, because some callers catch errors and retry.
import { afterAll, afterEach, expect } from 'vitest';
import { shopOrigins } from './node';
import { violations } from './openapi';

const found: string[] = [];
const plainFetch = globalThis.fetch;

globalThis.fetch = async (input, init): Promise<Response> => {
  const response = await plainFetch(input, init);
  const { origin, pathname } = new URL(response.url);
  if (!shopOrigins.has(origin)) return response;
  const method = init?.method ?? (input instanceof Request ? input.method : 'GET');
  const type = response.headers.get('Content-Type') ?? undefined;
  const body: unknown = type?.startsWith('application/json') ? await response.clone().json() : undefined;
  found.push(...violations({ method, path: pathname, status: response.status, type, body }));
  return response;
};

export function expectNoViolations(): void {
  expect(found.splice(0), 'responses that differ from docs/openapi.yaml').toEqual([]);
}

afterEach(expectNoViolations);
afterAll(expectNoViolations);
