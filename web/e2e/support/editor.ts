// Steps in the hall editor.
import type { Page } from 'playwright-core';
import { press } from './season';

/** The editor applies a field on Enter. */
export async function enter(page: Page, values: Record<string, string>): Promise<void> {
  for (const [label, value] of Object.entries(values)) {
    const field = page.getByLabel(label, { exact: true }).filter({ visible: true });
    await field.fill(value);
    await field.press('Enter');
  }
}

export async function add(
  page: Page,
  part: string,
  values: Record<string, string> = {},
): Promise<void> {
  await press(page, `Add: ${part}`);
  await enter(page, values);
}

export const choosePart = (page: Page, label: string): Promise<unknown> =>
  page.getByLabel('Part of the hall').selectOption({ label });

export async function drawVillageHall(page: Page): Promise<void> {
  await add(page, 'Stage');
  await add(page, 'Block of rows', { Rows: '1', 'Seats per row': '6' });
  await page.getByLabel('Numbering').selectOption('1 3 5 6 4 2');
  await press(page, 'Copy the row');
  await enter(page, { Rows: '4', 'Curve in degrees': '30', 'Aisles after seats': '3' });
  await add(page, 'Block of rows', {
    Name: 'Left bench',
    Rows: '1',
    'Seats per row': '5',
    'Angle in degrees': '90',
    Across: '-8',
    Down: '6',
  });
  await press(page, 'Duplicate');
  await enter(page, { Name: 'Right bench', Across: '8' });
  await add(page, 'Table', { Across: '-3', Down: '13' });
  await press(page, 'Duplicate');
  await press(page, 'Select its seats');
  await enter(page, { 'New category': 'Supper' });
  await add(page, 'Standing area', { Capacity: '20' });
  await add(page, 'Label');
}
