// The shows of `./dev run --demo`.
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect } from 'vitest';
import { operator_token } from './node';

export async function fillDemo(url: string): Promise<void> {
  const filling = promisify(execFile)('python3', ['-B', '../scripts/demo.py'], { env: { ...process.env, USHER_OPERATOR_TOKEN: operator_token } });
  filling.child.stdin?.end(`Usher serves ${url}\nTry: \n`); // the server's greeting
  expect((await filling).stdout).toContain('The demo is ready');
}
