// Whole sales in Chromium against --production nodes: ./dev e2e story
// The shop takes 5%. The stand-in charges 2.9% and 0.30 for a payment, and 15.00 for a dispute.
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { CurrentUser, Order, Pass, SellerBalance } from '../../src/lib/schema';
import { card_numbers, interceptStripe } from '../stripe/inBrowser';
import type { Account } from '../stripe/ledger';
import type { Intent } from '../stripe/objects';
import { default_limits } from '../stripe/standIn';
import { openBrowser, Visitor } from '../support/browser';
import { newEmail } from '../support/client';
import { exportJournal, hledgerObjections } from '../support/hledger';
import { inspect } from '../support/inspect';
import { is_long_run } from '../support/longRun';
import { operator_token } from '../support/node';
import { goTo } from '../support/season';
import { approve, expectReconciled, onboardedSeller, openShop, with_connect } from './scene';
import { Caller, type Shop } from './shop';

let browser: Browser;
beforeAll(async () => void (browser = await openBrowser()));
afterAll(() => browser.close());

const settings = { ...with_connect, 'payments.currency': 'eur', 'payments.payout_delay': '1s', 'payments.payout_every': '0s' };
const phone = { viewport: { width: 360, height: 740 }, colorScheme: 'dark' } as const;

type Scope = Pick<Page, 'getByRole' | 'getByLabel'>;

const press = (scope: Scope, name: string | RegExp) => scope.getByRole('button', { name, exact: true }).first().click();
const sees = (page: Page, text: string | RegExp) => page.getByRole('main').getByText(text).first().waitFor();
const region = (page: Page, name: string) => page.getByRole('region', { name, exact: true });

const figures = (scope: Scope) => scope.getByRole('definition').allTextContents();
const received = ({ balance, paidOut }: Account) => balance + paidOut;
const balanceOf = async (payee: Caller) => (await payee.ok<SellerBalance>('GET', '/api/seller/balance')).live;
const intentOf = (shop: Shop, { id }: Order) => shop.stripe.ledger.intentsOf(id).at(-1) as Intent;

async function arrive(shop: Shop, name: string, node: number, options = {}): Promise<Visitor> {
  const visitor = await Visitor.arrive(browser, shop.node(node).url, newEmail(name), options);
  onTestFinished(() => visitor.leave());
  await interceptStripe(visitor.context, shop.stripe.ledger);
  return visitor;
}

async function signUp(shop: Shop, visitor: Visitor): Promise<Caller> {
  await visitor.signUpByForm();
  return shop.confirmed(new Caller(visitor.url, { Cookie: (await visitor.context.cookies()).map(({ name, value }) => `${name}=${value}`).join('; ') }), visitor.email);
}

async function onboard({ stripe }: Shop, { url }: Visitor, payee: Caller): Promise<Account> {
  const { account } = stripe.ledger.onboard((await payee.ok<{ url: string }>('POST', '/api/seller/onboarding', { returnUrl: `${url}/sales` })).url);
  expect(await payee.ok('GET', '/api/seller/account')).toMatchObject({ status: 'active' });
  return account;
}

async function publish(seller: Caller, title: string, price: number): Promise<string> {
  const { id } = await seller.ok('POST', '/api/shows', { title, venue: 'Town Hall', startsAt: '2047-06-14T19:30', timeZone: 'Europe/Berlin', categories: [{ name: 'Floor', price, capacity: 20 }] });
  return (await seller.ok('POST', `/api/shows/${id}/publish`)).id;
}

async function buy(buyer: Caller, what: object): Promise<Order> {
  const order = await buyer.ok<Order>('POST', '/api/orders', what);
  await buyer.ok('POST', '/api/payments', { orderId: order.id, paymentMethod: 'pm_card_visa' });
  await expect.poll(async () => (await buyer.ok<Pass[]>('GET', `/api/orders/${order.id}/tickets`))[0]?.code).toBeDefined();
  return order;
}

const places = (showId: string, quantity: number) => ({ showId, items: [{ category: 'Floor', quantity }] });

async function openControlRoom(operator: Visitor): Promise<void> {
  await operator.goto('/operator?tab=money');
  await operator.page.getByLabel('Operator token').fill(operator_token);
  await press(operator.page, 'Open');
}

async function decide(list: Scope, [open, submit]: [RegExp, string], isForShow: boolean): Promise<void> {
  await press(list, open);
  await list.getByLabel('For all orders of this show').setChecked(isForShow);
  await list.getByLabel('Reason').fill('Agreed with the promoter');
  await press(list, submit);
  await press(list, /^Yes/);
}

test('two shows sell with a resale and a dispute, one is cancelled, the other is paid out, and all books agree', { timeout: 400_000 }, async () => {
  const shop = await openShop({ withPage: true, nodes: 3, production: true, stripe: { limits: default_limits }, settings });
  const { ledger, webhooks } = shop.stripe;
  const [seller, ann, operator] = [await arrive(shop, 'seller', 0), await arrive(shop, 'ann', 1, phone), await arrive(shop, 'operator', 2)];
  const [ben, cleo] = [(await shop.person()).at(shop.node(1)), (await shop.person()).at(shop.node(2))];

  // The seller onboards, lists a single ticket at 84, and publishes a gala at 100 and a recital at 40.
  const sellerApi = await signUp(shop, seller);
  await approve(shop, sellerApi);
  await seller.goto('/tickets/new');
  await press(seller.page, 'Set up payouts');
  await press(seller.page, 'Submit details');
  await sees(seller.page, 'Payouts are set up');
  await seller.page.getByLabel('What is it for?').fill('Opera about a Lighthouse');
  await seller.page.getByLabel('Price', { exact: true }).fill('84');
  await press(seller.page, 'List it for sale');
  const [sellerAccount] = [...ledger.accounts.values()] as [Account];
  const [gala, recital] = [await publish(sellerApi, 'Gala', 100), await publish(sellerApi, 'Recital', 40)];

  // Ann buys the single ticket. She fails one challenge, reloads during the next, and passes it.
  const annApi = await signUp(shop, ann);
  const annAccount = await onboard(shop, ann, annApi);
  const pay = async (number: string, amount: string) => {
    await ann.page.getByLabel('Card number').fill(number);
    await press(ann.page, `Pay ${amount}`);
  };
  const shownOrder = () => annApi.ok<Order>('GET', `/api${new URL(ann.page.url()).pathname}`);
  await ann.goto('/');
  await ann.page.getByRole('link', { name: 'Opera about a Lighthouse' }).click();
  await press(ann.page, 'Buy for €84.00');
  await pay(card_numbers.threeDSecure2Required, '€84.00');
  await press(ann.page, 'Fail');
  await sees(ann.page, 'The payment did not go through');
  await pay(card_numbers.threeDSecure2Required, '€84.00');
  await sees(ann.page, 'Confirm this payment with your bank');
  await ann.page.reload();
  await press(ann.page, 'Complete');
  await sees(ann.page, 'It is yours');
  const annsOpera = await shownOrder();
  expect(ledger.intentsOf(annsOpera.id).map(({ status }) => status)).toEqual(['canceled', 'succeeded']);

  // She buys a place at the gala and resells it to Ben at 60. Ben and Cleo buy more.
  await ann.goto(`/shows/${gala}`);
  await ann.page.getByLabel('Number of tickets').first().fill('1');
  await press(ann.page, 'Reserve 1 ticket for €100.00');
  await pay(card_numbers.visa, '€100.00');
  await press(ann.page, 'Resell');
  await ann.page.getByLabel('Resale price').fill('60');
  await press(ann.page, 'Offer for resale');
  await sees(ann.page, 'Offered for resale');
  const annsGala = await shownOrder();
  const bensResale = await buy(ben, { ticketId: annsGala.ticket.id });
  const [bensRecital, cleosRecital, cleosGala] = [await buy(ben, places(recital, 2)), await buy(cleo, places(recital, 1)), await buy(cleo, places(gala, 2))];

  // The single ticket's 79.80 is released by itself. The shows' 95 + 190 + 114 and Ann's 57 are held.
  await expect.poll(() => balanceOf(sellerApi)).toEqual({ held: 399, due: 79.8, paid: 0, debt: 0 });
  expect(await balanceOf(annApi)).toEqual({ held: 57, due: 0, paid: 0, debt: 0 });
  expect(await shop.operator.ok('GET', '/api/admin/ledger')).toMatchObject({ books: [{ mode: 'live', gateway: 564, held: 456, due: 79.8, commission: 28.2 }] });
  expect(await shop.operator.ok('GET', '/api/admin/ledger/held')).toMatchObject([95, 57, 76, 38, 190].map((held) => ({ held, nearsLimit: false })));
  expect([sellerAccount, annAccount].map(received)).toEqual([0, 0]);

  // Ann charges her gala ticket back. The operator sees the deadline, and her resale covers 57 of the loss.
  const dispute = ledger.openDispute(intentOf(shop, annsGala));
  await expect.poll(() => shop.operator.ok('GET', '/api/admin/ledger/disputes')).toMatchObject([{ orderId: annsGala.id, amount: 100 }]);
  await openControlRoom(operator);
  await region(operator.page, 'Open disputes').getByText(/^Answer by/).waitFor();
  await inspect(operator.page, 'story-dispute');
  ledger.closeDispute(dispute, 'lost');
  await expect.poll(() => sellerApi.ok('GET', `/api/orders/${annsGala.id}/payment`)).toMatchObject({ net: 54.15, payout: { covered: 57 } });
  expect(await ben.ok('GET', `/api/orders/${bensResale.id}/tickets`)).toMatchObject([{ status: 'valid' }]);

  // The seller cancels the recital, whose held money refunds everybody, and gives Cleo 20 back.
  await seller.goto(`/shows/${recital}/manage?tab=cancel`);
  await press(seller.page, 'Cancel the show');
  await press(seller.page, 'Yes, cancel the show');
  await expect.poll(() => ledger.spentOn(bensRecital.id, cleosRecital.id)).toBe(0);
  await seller.goto(`/office/orders/${cleosGala.id}`);
  const cleosSale = region(seller.page, 'Money');
  await press(cleosSale, 'Refund an amount…');
  await cleosSale.getByLabel('Amount', { exact: true }).fill('20');
  for (const name of ['Refund this amount', 'Yes, refund €20.00']) await press(cleosSale, name);
  await cleosSale.getByText('Refunded: €20.00').waitFor();
  await seller.goto('/sales');
  await expect.poll(() => figures(region(seller.page, 'Your balance'))).toEqual(['€225.15', '€79.80', '€0.00']);
  await inspect(seller.page, 'story-held');

  // The operator releases the gala and runs the payouts, which makes one transfer.
  await operator.page.reload();
  await decide(region(operator.page, 'Held proceeds'), [/^Release early/, 'Release'], true);
  await expect.poll(() => balanceOf(sellerApi)).toEqual({ held: 0, due: 304.95, paid: 0, debt: 0 });
  for (const name of ['Run payouts now', 'Yes, run them']) await press(operator.page, name);
  await sees(operator.page, 'The payout run has finished.');
  expect([...ledger.transfers.values()].map(({ amount }) => amount)).toEqual([30495]);

  // Once that money is at the seller's bank, the seller cannot refund at the shop's expense.
  ledger.payOut(sellerAccount);
  await seller.goto(`/office/orders/${cleosGala.id}`);
  for (const name of ['Refund…', 'Refund €180.00']) await press(cleosSale, name);
  await sees(seller.page, 'The refund was not made: your money does not cover it');
  await seller.goto('/sales');
  await expect.poll(() => figures(region(seller.page, 'Your balance'))).toEqual(['€0.00', '€0.00', '€304.95']);
  await inspect(seller.page, 'story-paid');
  await press(seller.page, 'Open your Stripe dashboard');
  await seller.page.waitForURL(`**/${sellerAccount.id}`);

  // Every party's money, in cents. The shop's 19.05 of commission is less than Stripe's 33.16 of fees.
  await expect.poll(() => webhooks.pending).toBe(0);
  const spentBy = (...orders: Order[]) => ledger.spentOn(...orders.map(({ id }) => id));
  expect({
    ann: received(annAccount) - spentBy(annsOpera, annsGala),
    ben: 0 - spentBy(bensResale, bensRecital),
    cleo: 0 - spentBy(cleosRecital, cleosGala),
    seller: received(sellerAccount),
    shop: ledger.balance.earned,
    stripe: ledger.balance.fees,
  }).toEqual({ ann: -8400, ben: -6000, cleo: -18000, seller: 30495, shop: -1411, stripe: 3316 });

  // The shop's own books say the same, on the page, in the statements and in the export.
  await expectReconciled(shop);
  await operator.page.reload();
  const books = operator.page.getByRole('group', { name: 'Real money' });
  await expect.poll(() => figures(books)).toEqual(['€19.05', '€33.16', '-€14.11', '-€14.11', ...Array<string>(6).fill('€0.00')]);
  const { currentUser } = await sellerApi.ok<{ currentUser: CurrentUser }>('GET', '/api/users/currentuser');
  const statements = await sellerApi.ok<{ live: object[] }>('GET', '/api/seller/statements');
  expect(statements.live.at(-1)).toMatchObject({ closing: { held: 0, due: 0, paid: 304.95, debt: 0 } });
  expect(await shop.operator.ok('GET', `/api/admin/accounts/${currentUser.id}/statements`)).toEqual(statements);

  const journal = await exportJournal(shop.node(1).url);
  const balances = {
    'assets:gateway': ledger.balance.earned,
    'assets:gateway:charges': ledger.balance.sum('charge'),
    'assets:gateway:refunds': ledger.balance.sum('refund'),
    'assets:gateway:disputes': ledger.balance.sum('adjustment'),
    'assets:gateway:transfers': -received(sellerAccount) - received(annAccount),
    'expenses:gateway_costs': ledger.balance.fees,
    'income:commission': -ledger.balance.earned - ledger.balance.fees,
    ...Object.fromEntries(['assets:receivable', 'assets:disputed', ...['owed', 'held', 'payable', 'cover'].map((name) => `liabilities:${name}`)].map((account) => [account, 0])),
  };
  expect(hledgerObjections(journal, balances)).toBe('');
  expect(hledgerObjections(journal, { 'assets:gateway': ledger.balance.earned + 1 })).toContain('balance assertion');
  expect([seller, ann, operator].flatMap(({ problems }) => problems)).toEqual([]);
});

test.runIf(is_long_run)('a resale is undone, a ticket is voided, and the operator settles the debts of a show that was paid out', { timeout: 400_000 }, async () => {
  const shop = await openShop({ withPage: true, production: true, settings });
  const { ledger } = shop.stripe;
  const [ann, operator] = [await arrive(shop, 'ann', 0, phone), await arrive(shop, 'operator', 0, phone)];
  const [{ seller, account }, ben, annApi] = [await onboardedSeller(shop), await shop.person(), await signUp(shop, ann)];
  const annAccount = await onboard(shop, ann, annApi);
  await approve(shop, seller);
  const gala = await publish(seller, 'Gala', 100);
  const anns = await buy(annApi, places(gala, 1));
  await annApi.ok('POST', `/api/tickets/${anns.ticket.id}/resale`, { price: 60 });
  const resale = await buy(ben, { ticketId: anns.ticket.id });
  const bens = await buy(ben, places(gala, 2));
  const find = async (order: Order) => {
    await goTo(operator.page, 'Orders');
    await operator.page.getByRole('searchbox').fill(order.id);
    await operator.page.getByLabel('Reason').fill('A complaint');
    await press(operator.page, 'Search');
    await sees(operator.page, '1 order was found.');
    await operator.page.getByRole('table').getByRole('link').click();
    return region(operator.page, 'Money');
  };

  // The operator refunds the resale, so Ann has her ticket again.
  await openControlRoom(operator);
  const resaleCard = await find(resale);
  for (const name of ['Refund…', 'Refund €60.00']) await press(resaleCard, name);
  await sees(operator.page, 'The resale was undone');
  await expect.poll(() => annApi.ok('GET', `/api/orders/${anns.id}/tickets`)).toMatchObject([{ status: 'valid' }]);
  await ann.goto(`/orders/${anns.id}`);
  await sees(ann.page, 'Your resale was undone');
  await inspect(ann.page, 'story-undone');

  // The operator voids one of Ben's tickets.
  const bensCard = await find(bens);
  await press(bensCard, 'Void without a refund…');
  await bensCard.getByRole('checkbox').first().uncheck();
  await bensCard.getByLabel('Reason for the buyer').fill('Bought against the terms of sale');
  for (const name of ['Void', 'Yes, void']) await press(bensCard, name);
  await region(operator.page, 'Tickets').getByText('Bought against the terms of sale').waitFor();
  expect(await ben.ok('GET', `/api/orders/${bens.id}/payment`)).toMatchObject({ refunded: 0, items: [{ status: 'valid' }, { status: 'void' }] });

  // The seller is paid out, withdraws the money and cancels. The buyers are owed it.
  await shop.operator.ok('POST', `/api/admin/shows/${gala}/instructions`, { instruction: 'release', reason: 'A guarantee was given' });
  await expect.poll(() => balanceOf(seller)).toMatchObject({ due: 285 });
  await shop.operator.ok('POST', '/api/admin/payouts');
  ledger.payOut(account);
  await seller.ok('POST', `/api/shows/${gala}/cancel`);
  const debts = () => shop.operator.ok('GET', '/api/admin/ledger/debts');
  await expect.poll(debts).toMatchObject([{ orderId: anns.id, owed: 100, awaitsCover: true }, { orderId: bens.id, owed: 200, awaitsCover: true }]);
  await ann.page.reload();
  await sees(ann.page, '€100.00 is still owed to you');
  await inspect(ann.page, 'story-owed');

  // Ann was paid in cash, and the shop advances the rest.
  await goTo(operator.page, 'Money');
  const list = region(operator.page, 'Debts and orders under review');
  await decide(list, [/^Record as paid in/, 'Record as paid'], false);
  await sees(operator.page, 'Recorded as paid: 1 order.');
  await sees(operator.page, 'The shop has advanced €95.00 of it.');
  await inspect(operator.page, 'story-debts');
  await decide(list, [/^Pay from the shop’s money/, 'Pay'], true);
  await expect.poll(debts).toMatchObject([{ owed: 0, advanced: 95 }, { owed: 0, advanced: 190 }]);
  expect([ledger.spentOn(anns.id), ledger.spentOn(resale.id, bens.id), received(annAccount), received(account)]).toEqual([10000, 0, 0, 28500]);

  // The seller's money comes back as soon as it is within reach.
  ledger.topUp(account, 28500);
  await expect.poll(() => shop.operator.ok('POST', '/api/admin/payouts').then(debts)).toEqual([]);
  expect(received(account)).toBe(0);
  await expectReconciled(shop);
  const balances = { 'assets:gateway': ledger.balance.earned, 'assets:other_refunds': -10000, 'assets:receivable': 0, liabilities: 0, income: 0 };
  expect(hledgerObjections(await exportJournal(shop.node().url), balances)).toBe('');
  expect([ann, operator].flatMap(({ problems }) => problems)).toEqual([]);
});
