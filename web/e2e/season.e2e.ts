// A theatre's season, using only the pages. SHOTS=1 saves pictures in screenshots/.
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { password } from './support/client';
import { withNode } from './support/house';
import { inspect } from './support/inspect';
import { operator_token } from './support/node';
import { chooseSeats, enterTwelveNights, fill, importPlan, press, sees } from './support/season';

const house = withNode('--set', 'accounts.sellers_need_approval=true', '--set', 'journal.shard_count=4', '--set', 'accounts.scrypt_n=1024');
// Small windows cost the least to run.
const phone = { viewport: { width: 390, height: 600 } };

const follow = (page: Page, name: string | RegExp): Promise<void> => page.getByRole('link', { name, exact: true }).click();
const buttons = (page: Page, name: RegExp): Promise<string[]> => page.getByRole('main').getByRole('button', { name }).allTextContents();
const dates = (page: Page): Promise<string[]> => page.getByRole('region', { name: 'Dates', exact: true }).getByRole('listitem').allTextContents();

test('a theatre puts twelve nights on sale with an editor, postpones one, cancels one, and removes the editor', async () => {
  const [[owner], [buyer], editor] = [await house.signedIn('owner', phone), await house.signedIn('buyer', phone), await house.visitor(phone)];
  for (const { page } of [owner, buyer, editor]) await page.addInitScript(() => (window.requestIdleCallback = () => 0)); // nothing is fetched ahead

  // The owner founds the theatre and invites an editor, who signs up on the way in.
  await owner.goto('/organisation');
  await fill(owner.page, { 'Name of the new organisation': 'Town Theatre' });
  await press(owner.page, 'Found the organisation');
  await sees(owner.page, 'Waiting for the shop’s approval');
  await fill(owner.page, { 'E-mail': editor.email });
  await press(owner.page, 'Invite');
  await editor.page.goto(await owner.page.getByLabel('Invitation link').inputValue());
  await follow(editor.page, 'Sign up to accept');
  await fill(editor.page, { 'E-mail': editor.email, Password: password });
  await press(editor.page, 'Sign up');
  await press(editor.page, 'Accept the invitation');

  // One form: a date in the past gets an error at its field, and the others stay.
  await follow(editor.page, 'Create a production');
  await enterTwelveNights(editor.page);
  await editor.page.getByLabel(/^Date 3 /).fill('2020-09-07T19:30');
  await press(editor.page, 'Create draft');
  await sees(editor.page, 'Date 3 is in the past');
  expect(await editor.page.locator('[aria-invalid="true"]:focus').inputValue()).toBe('2020-09-07T19:30');
  await editor.page.getByLabel(/^Date 3 /).fill('2047-09-07T15:00');
  await press(editor.page, 'Create draft');

  // One import, then the house seats and a wheelchair place.
  await importPlan(editor.page);
  await chooseSeats(editor.page, 1, 2);
  await press(editor.page, 'Hold the seats');
  await sees(editor.page, '2 seats are held.');
  await chooseSeats(editor.page, 12);
  await press(editor.page, 'Set the kind');
  await sees(editor.page, /Seat 12 \(Wheelchair place\)/i);

  // Publishing waits for the operator's approval.
  await press(editor.page, 'Publish all dates');
  await editor.page.getByRole('alert').getByRole('link', { name: 'Go to your organisation' }).waitFor();
  await buyer.goto('/operator');
  await fill(buyer.page, { 'Operator token': operator_token });
  await press(buyer.page, 'Open');
  const organisations = buyer.page.getByRole('region', { name: 'Organisations' });
  await organisations.getByRole('button', { name: /^Approve….*Town Theatre/ }).click();
  await organisations.getByLabel('Reason').fill('Known to us');
  await press(buyer.page, 'Approve');
  await sees(buyer.page, /^Approved · 2 members/);
  await press(editor.page, 'Publish all dates');
  await sees(editor.page, 'Dates on sale: 12 of 12');
  expect(await buttons(editor.page, /Cancel|Stop/)).toEqual(['Stop selling all dates']);
  await inspect(editor.page, 'season-manage');

  // A buyer finds one card, cannot have a house seat, and chooses the wheelchair place.
  await follow(buyer.page, 'Back to the shop');
  await follow(buyer.page, 'Shows');
  await follow(buyer.page, 'Hamlet');
  await follow(buyer.page, 'Thu 05 Sep 2047, 19:30');
  const quantity = buyer.page.getByLabel('Number of tickets: Stalls');
  await quantity.fill('99');
  expect(await quantity.inputValue()).toBe('45'); // of 48, less two held and one for a wheelchair
  await quantity.fill('0');
  await chooseSeats(buyer.page, 12);
  await sees(buyer.page, /Seat 1: taken/i);
  await inspect(buyer.page, 'season-buying');
  await press(buyer.page, 'Reserve 1 ticket for $30.00');
  await press(buyer.page, 'Pay $30.00');
  await sees(buyer.page, 'The ticket is yours');

  // The editor postpones the second night and sees the sale, but can neither cancel nor refund.
  await follow(editor.page, 'Fri 06 Sep 2047, 19:30');
  await sees(editor.page, 'This date belongs to a production');
  await fill(editor.page, { Start: '2047-09-29T19:30' });
  await press(editor.page, 'Save changes');
  await sees(editor.page, 'Saved.');
  expect(await buttons(editor.page, /Cancel|Stop/)).toEqual(['Stop selling']);
  await follow(editor.page, 'Sales');
  await editor.page.getByRole('article').waitFor();
  expect(await buttons(editor.page, /Refund|Void/)).toEqual([]);

  // The owner renames a category for all dates, and cancels the first night, which refunds its buyer.
  await follow(owner.page, 'My shows');
  await follow(owner.page, 'Hamlet');
  await owner.page.getByRole('group', { name: 'Category 1' }).getByLabel('Name').fill('Parterre');
  await press(owner.page, 'Save changes');
  await sees(owner.page, 'Saved.');
  await follow(owner.page, 'Thu 05 Sep 2047, 19:30');
  await press(owner.page, 'Cancel the show');
  await press(owner.page, 'Yes, cancel the show');
  await sees(buyer.page, 'Refunded: $30.00');
  await follow(buyer.page, 'Shows');
  await follow(buyer.page, 'Hamlet');
  await sees(buyer.page, 'Cancelled');
  const listed = await dates(buyer.page);
  expect([listed.length, listed[0], listed.at(-1)]).toEqual([12, 'Thu 05 Sep 2047, 19:30Cancelled', 'Sun 29 Sep 2047, 19:30On salefrom $20.00']);
  await follow(buyer.page, 'Sun 29 Sep 2047, 19:30');
  await sees(buyer.page, 'Parterre · $30.00');

  // The removed editor falls back to an organisation of their own.
  await follow(owner.page, 'Organisation');
  await press(owner.page, `Remove… ${editor.email}`);
  await inspect(owner.page, 'season-organisation');
  await press(owner.page, 'Remove this member');
  await owner.page.getByRole('main').getByText(editor.email).waitFor({ state: 'detached' });
  await follow(editor.page, 'My shows');
  await sees(editor.page, /You are no longer a member of .Town Theatre/);
  await sees(editor.page, 'No shows found');
  expect(await editor.page.getByLabel('Working for').count()).toBe(0);
});
