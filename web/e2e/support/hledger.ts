// Checks the export of a running shop with Debian's hledger.
import { execFile, spawnSync } from 'node:child_process';
import { promisify } from 'node:util';
import { operator_token, shopBinary } from './node';

export async function exportJournal(nodeUrl: string, ...flags: string[]): Promise<string> {
  const env = { ...process.env, USHER_OPERATOR_TOKEN: operator_token };
  return (await promisify(execFile)(shopBinary(), ['ledger', 'export', '--node', nodeUrl, '--format', 'hledger', ...flags], { env })).stdout;
}

/** What `hledger check` objects to, or '' if nothing. Each balance is in cents of a euro, and includes the subaccounts. */
export function hledgerObjections(journal: string, balances: Record<string, number>): string {
  const assertions = Object.entries(balances).map(([account, cents]) => `    ${account}  0 EUR =* ${(cents / 100).toFixed(2)} EUR\n`);
  const input = `${journal}\n2999-12-31 expected balances\n${assertions.join('')}`;
  const { error, status, stderr } = spawnSync('hledger', ['--file', '-', 'check'], { input, encoding: 'utf8' });
  if (error) throw new Error('hledger did not run: install the Debian package of that name', { cause: error });
  return status === 0 ? '' : `status ${status}: ${stderr}`;
}
