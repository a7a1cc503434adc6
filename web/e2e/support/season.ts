// The steps of a theatre's season, for the story and for the guides' pictures.
import type { Page } from 'playwright-core';

export const press = (page: Page, name: string): Promise<void> => page.getByRole('main').getByRole('button', { name, exact: true }).click();
export const sees = (page: Page, text: string | RegExp): Promise<void> => page.getByRole('main').getByText(text).filter({ visible: true }).first().waitFor();

/** Follows a link of the area's sidebar, which is a menu on a phone and on the pages of one show. */
export async function goTo(page: Page, name: string): Promise<void> {
  const sidebar = page.getByRole('navigation', { name: /^(Organiser|Operator)$/ });
  const [menu, link] = [sidebar.getByRole('button', { name: 'Menu', expanded: false }), sidebar.getByRole('link', { name, exact: true })];
  await menu.or(link).waitFor();
  if (await menu.isVisible()) await menu.click();
  await link.click();
}

export const openTab = (page: Page, name: string): Promise<void> => page.getByRole('navigation', { name: /^This (show|production)$/ }).getByRole('link', { name, exact: true }).click();

export async function fill(page: Page, values: Record<string, string>): Promise<void> {
  for (const [label, value] of Object.entries(values)) await page.getByLabel(label, { exact: true }).fill(value);
}

/** Thursday to Saturday, for four weeks. */
export async function enterTwelveNights(page: Page): Promise<void> {
  await fill(page, { Title: 'Hamlet', Venue: 'Main Stage', 'Time zone': 'Europe/Berlin', 'Doors open': '30', 'First day': '2047-09-02', 'Last day': '2047-09-29' });
  for (const day of ['Mon', 'Tue', 'Wed', 'Sun']) await page.getByRole('checkbox', { name: day }).uncheck();
  await press(page, 'Add 12 dates to the list');
}

/** A pretix plan with 48 seats in the stalls, 21 in the circle, and a sound desk. */
function seatingPlan(): Buffer {
  const categoryOf = (row: number, seat: number): string => (row < 4 ? 'Stalls' : row === 5 && seat > 8 ? 'Sound desk' : 'Circle');
  const rows = Array.from({ length: 6 }, (_, row) => ({
    row_number: row + 1,
    seats: Array.from({ length: 12 }, (__, seat) => ({ seat_number: `${seat + 1}`, category: categoryOf(row, seat), position: { x: 30 * seat, y: 30 * row } })),
  }));
  return Buffer.from(JSON.stringify({ zones: [{ name: 'Floor', rows }] }));
}

export async function importPlan(page: Page): Promise<void> {
  await page.getByLabel('CSV file').setInputFiles({ name: 'plan.json', mimeType: 'application/json', buffer: seatingPlan() });
  await page.getByRole('checkbox', { name: 'Sound desk' }).check();
  await page.getByLabel('Price of Sound desk').waitFor({ state: 'detached' });
  await fill(page, { 'Price of Stalls': '30', 'Price of Circle': '20' });
  await press(page, 'Import 72 seats');
  await sees(page, 'Each date has 72 seats');
}

/** Seats of the first row, by their numbers. */
export async function chooseSeats(page: Page, ...numbers: number[]): Promise<void> {
  const seats = page.getByRole('list', { name: 'Seats' });
  if (!(await seats.isVisible())) await page.getByText('Choose from a list of seats').click();
  for (const number of numbers) await seats.getByRole('checkbox').nth(number - 1).check();
}

export async function enterInvoiceDetails(page: Page): Promise<void> {
  await fill(page, { 'Legal name': 'Town Theatre Ltd', 'Postal address': '1 Market Square\n53111 Bonn', 'Tax number': 'DE123456789', 'Number prefix': 'TT-', 'Time zone': 'Europe/Berlin' });
  await press(page, 'Save the invoice details');
  await sees(page, 'The invoice details are saved.');
}

/** Chooses the option of "Show and date" that has this text. */
export async function chooseShow(page: Page, text: string): Promise<void> {
  const select = page.getByLabel('Show and date');
  await select.selectOption(await select.locator('option', { hasText: text }).getAttribute('value'));
}
