// Paying by Stripe: its card form in the page under the page's policy, and its intents behind the node.
import type { Browser } from 'playwright-core';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { quick } from './payments/scene';
import { Shop } from './payments/shop';
import { card_numbers, interceptStripe } from './stripe/inBrowser';
import { openBrowser, Visitor } from './support/browser';
import { Client, newEmail } from './support/client';

let browser: Browser;
let shop: Shop;

beforeAll(async () => {
  [browser, shop] = await Promise.all([openBrowser(), Shop.open({ withPage: true, settings: quick })]);
  return () => Promise.all([browser.close(), shop.close()]);
});

async function buyerOf(title: string, price: number): Promise<{ ada: Visitor; path: string }> {
  const client = await Client.signUp(shop.node().url, newEmail('ada'));
  const ada = await Visitor.arrive(browser, shop.node().url, client.email);
  onTestFinished(() => ada.leave());
  await ada.context.addCookies([{ ...client.sessionCookie, url: shop.node().url, httpOnly: true }]);
  await interceptStripe(ada.context, shop.stripe.ledger);
  const order = await client.order((await client.sell(title, price)).id);
  return { ada, path: `/orders/${order.id}` };
}

test('a card is given to Stripe in the page, and charged once by the node', async () => {
  const { ada, path } = await buyerOf('By Card', 12.34);
  await ada.goto(path);
  const pay = ada.page.getByRole('button', { name: 'Pay $12.34' });
  await ada.page.getByLabel('Card number').waitFor();
  expect(await ada.page.getByText('pretend').count()).toBe(0);
  await pay.click();
  await ada.page.getByText('Your card number is incomplete.').waitFor();
  await ada.page.getByLabel('Card number').fill(card_numbers.chargeDeclined);
  await pay.click();
  await ada.page.getByText('The bank says: Your card was declined.').waitFor();
  await ada.page.getByLabel('Card number').fill(card_numbers.visa);
  await pay.click();
  await ada.page.getByText('It is yours').waitFor();
  expect(shop.stripe.ledger.kept()).toBe(1234);
  expect(ada.problems).toEqual([]);
});

test('a card form that cannot be loaded can be tried again', async () => {
  const { ada, path } = await buyerOf('Blocked', 5);
  await ada.page.route('https://js.stripe.com/**', (route) => route.fulfill({ status: 503 }), { times: 1 });
  await ada.goto(path);
  await ada.page.getByText('Stripe’s card form could not be loaded').waitFor();
  expect(await ada.page.getByRole('button', { name: 'Pay $5.00' }).isDisabled()).toBe(true);
  await ada.page.getByRole('button', { name: 'Try again' }).click();
  await ada.page.getByLabel('Card number').waitFor();
});
