// Checks a page in the middle of a test. SHOTS=1 also saves its picture in screenshots/.
import axe from 'axe-core';
import type { Page } from 'playwright-core';
import { expect } from 'vitest';

/** Fails if the page breaks a rule of accessibility or is wider than its window. */
export async function inspect(page: Page, name: string): Promise<void> {
  if (process.env.SHOTS) await page.screenshot({ path: `screenshots/${name}.png`, fullPage: true });
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate<axe.AxeResults>('axe.run("main")');
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
}
