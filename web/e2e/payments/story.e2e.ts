// A whole sale in Chromium against three --production nodes: ./dev e2e story
// SHOTS=1 saves a picture of each step in screenshots/.
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { card_numbers, interceptStripe } from '../stripe/inBrowser';
import { default_limits } from '../stripe/standIn';
import { openBrowser, Visitor } from '../support/browser';
import { newEmail } from '../support/client';
import { operator_token } from '../support/node';
import { expectReconciled, openShop, with_connect } from './scene';

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

async function sees(page: Page, text: string) {
  await page.getByRole('main').getByText(text).first().waitFor();
  if (process.env.SHOTS) await page.screenshot({ path: `screenshots/story-${text.replace(/\W+/g, '-')}.png`, fullPage: true });
}

test('a seller onboards, a buyer passes a challenge, the seller is credited, a refund reverses it, and the books agree', { timeout: 300_000 }, async () => {
  const shop = await openShop({ nodes: 3, production: true, stripe: { limits: default_limits }, settings: { ...with_connect, 'payments.currency': 'eur' } });
  const { ledger, webhooks } = shop.stripe;
  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const arrive = async (name: string, node: number) => {
    const visitor = await Visitor.arrive(browser, shop.node(node).url, newEmail(name));
    await interceptStripe(visitor.context, ledger);
    return visitor;
  };
  const [seller, buyer, operator] = [await arrive('seller', 0), await arrive('buyer', 1), await arrive('operator', 2)];
  const balances = () => [...ledger.accounts.values()].map(({ balance }) => balance);

  // The seller onboards and lists.
  await seller.signUpByForm();
  await seller.goto('/tickets/new');
  await sees(seller.page, 'Set up payouts before you sell');
  await press(seller.page, 'Set up payouts');
  await press(seller.page, 'Submit details');
  await sees(seller.page, 'Payouts are set up');
  await seller.page.getByLabel('What is it for?').fill('Opera about a Lighthouse');
  await seller.page.getByLabel('Price', { exact: true }).fill('84');
  await press(seller.page, 'List it for sale');

  // The buyer fails one challenge, reloads during the next, and passes it.
  const buy = async () => {
    await buyer.goto('/');
    await buyer.page.getByRole('link', { name: 'Opera about a Lighthouse' }).click();
    await press(buyer.page, 'Buy for €84.00');
  };
  const pay = async (number: string) => {
    await buyer.page.getByLabel('Card number').fill(number);
    await press(buyer.page, 'Pay €84.00');
  };
  await buyer.signUpByForm();
  await buy();
  await pay(card_numbers.threeDSecure2Required);
  await press(buyer.page, 'Fail');
  await sees(buyer.page, 'The payment did not go through');
  await pay(card_numbers.threeDSecure2Required);
  await sees(buyer.page, 'Confirm this payment with your bank');
  await buyer.page.reload();
  await press(buyer.page, 'Complete');
  await sees(buyer.page, 'It is yours');
  expect([...ledger.intents.values()].map(({ status }) => status)).toEqual(['canceled', 'succeeded']);

  // The seller is credited, less the 5% fee.
  const totals = () => seller.page.getByRole('region', { name: 'Totals' }).getByRole('definition').allTextContents();
  await seller.goto('/sales');
  await expect.poll(totals).toEqual(['€84.00', '€4.20', '€0.00', '€79.80']);
  expect(balances()).toEqual([7980]);

  // The seller refunds, and the ticket goes back on sale.
  await press(seller.page, 'Refund…');
  await seller.page.getByLabel('Put the ticket back on sale').check();
  await sees(seller.page, 'A refund cannot be undone');
  await press(seller.page, 'Refund €84.00');
  await expect.poll(totals).toEqual(['€84.00', '€0.00', '€84.00', '€0.00']);
  expect(balances()).toEqual([0]);
  await buyer.page.reload();
  await sees(buyer.page, 'Refunded: €84.00');

  // It is sold again, and this time the operator refunds it.
  await buy();
  await pay(card_numbers.visa);
  await sees(buyer.page, 'It is yours');
  await operator.goto('/operator');
  await operator.page.getByLabel('Operator token').fill(operator_token);
  await press(operator.page, 'Open');
  await operator.page.getByLabel('Order ID').fill(buyer.page.url());
  for (const name of ['Find the sale', 'Refund…', 'Refund €84.00']) await press(operator.page, name);
  await sees(operator.page, 'Ticket voided');

  await expect.poll(() => webhooks.pending).toBe(0);
  expect([ledger.kept(), balances()]).toEqual([0, [0]]);
  await expectReconciled(shop);
  expect([seller, buyer, operator].flatMap(({ problems }) => problems)).toEqual([]);
});
