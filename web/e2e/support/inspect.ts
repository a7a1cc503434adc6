// Checks a page in the middle of a test. SHOTS=1 also saves its picture in screenshots/.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type Axe from 'axe-core';
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { is_long_run } from './longRun';

declare const axe: typeof Axe; // in the page
const axe_source = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** One line for each element that breaks a rule of accessibility, in the whole page or within a selector. */
export async function accessibilityViolations(page: Page, within?: string): Promise<string[]> {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe_source);
  return page.evaluate(async (selector) => {
    const { violations } = await axe.run(selector ?? document, { resultTypes: ['violations'], selectors: false });
    return violations.flatMap(({ id, nodes }) => nodes.map(({ html, failureSummary }) => `${id}: ${html.slice(0, 160)} ${failureSummary}`));
  }, within);
}

/** Fails if the page is wider than its window or, in the long run, breaks a rule of accessibility. */
export async function inspect(page: Page, name: string): Promise<void> {
  if (process.env.SHOTS) await page.screenshot({ path: `screenshots/${name}.png`, fullPage: true });
  if (is_long_run) expect(await accessibilityViolations(page, 'main')).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
}
