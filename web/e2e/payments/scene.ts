// The vocabulary of the payment tests: a shop for one test, and one purchase in it.
import { expect, onTestFailed, onTestFinished } from 'vitest';
import type { Order, Refund, Sale, Ticket } from '../../src/lib/schema';
import type { Account } from '../stripe/ledger';
import type { Intent } from '../stripe/objects';
import { type Answer, type Caller, type Settings, Shop, type ShopOptions } from './shop';

export const quick: Settings = { 'journal.shard_count': 4, 'payments.settle_retry_min': '100ms', 'payments.settle_retry_max': '400ms' };
const log_chars_shown = 3_000;

export const challenge_card = 'pm_card_threeDSecure2Required';
export const with_connect: Settings = { 'payments.connect': true, 'payments.platform_fee_basis_points': 500 };

export async function openShop(options: ShopOptions = {}): Promise<Shop> {
  const shop = await Shop.open({ ...options, settings: { ...quick, ...options.settings } });
  onTestFinished(() => shop.close());
  onTestFailed(() => {
    const calls = shop.stripe.calls.slice(-20).map(({ endpoint, status }) => `${endpoint} ${status}`);
    console.error([...shop.nodes.map(({ log }) => log.slice(-log_chars_shown)), ...calls].join('\n'));
  });
  return shop;
}

/** The production profile lets only a named and approved seller publish. */
export async function approve(shop: Shop, seller: Caller, name = 'Town Theatre'): Promise<void> {
  const [own] = await seller.ok<{ id: string }[]>('GET', '/api/organisations');
  await seller.ok('PUT', `/api/organisations/${own?.id}`, { name });
  await shop.operator.ok('POST', `/api/admin/organisations/${own?.id}/approve`, { reason: 'Known to us', name });
}

export async function onboardedSeller(shop: Shop): Promise<{ seller: Caller; account: Account }> {
  const seller = await shop.person();
  const { url } = await seller.ok<{ url: string }>('POST', '/api/seller/onboarding', { returnUrl: `${shop.node().url}/sales` });
  const { account } = shop.stripe.ledger.onboard(url);
  expect(await seller.ok('GET', '/api/seller/account')).toMatchObject({ status: 'active' });
  return { seller, account };
}

export async function expectReconciled(shop: Shop): Promise<void> {
  const { exitCode, output, progress } = await shop.reconcile();
  expect(output, progress).toContain(': 0 differences');
  expect(exitCode).toBe(0);
}

interface Terms {
  seller?: Caller;
  buyer?: Caller;
  price?: string;
  title?: string;
  ticketId?: string;
}

export class Purchase {
  private constructor(
    private readonly shop: Shop,
    readonly seller: Caller,
    readonly buyer: Caller,
    readonly ticketId: string,
    readonly id: string,
  ) {}

  static async ordered(shop: Shop, { price = '20', title = 'Concert', ...terms }: Terms = {}): Promise<Purchase> {
    const [seller, buyer] = [terms.seller ?? (await shop.person()), terms.buyer ?? (await shop.person())];
    const ticketId = terms.ticketId ?? (await seller.ok('POST', '/api/tickets', { title, price })).id;
    return new Purchase(shop, seller, buyer, ticketId, (await buyer.ok('POST', '/api/orders', { ticketId })).id);
  }

  static async paid(shop: Shop, terms: Terms & { card?: string } = {}): Promise<Purchase> {
    const purchase = await Purchase.ordered(shop, terms);
    expect(await purchase.pay(terms.card)).toMatchObject({ status: 201 });
    return purchase;
  }

  static async challenged(shop: Shop, terms: Terms = {}): Promise<Purchase> {
    const purchase = await Purchase.ordered(shop, terms);
    expect(await purchase.pay(challenge_card)).toMatchObject({ status: 202, body: { status: 'requires_action' } });
    return purchase;
  }

  /** The newest intent of this order at Stripe. */
  get intent(): Intent {
    const intent = this.shop.stripe.ledger.intentsOf(this.id).at(-1);
    if (!intent) throw new Error(`order ${this.id} has no intent`);
    return intent;
  }

  pay = (card = 'pm_card_visa', node = 0, headers = {}): Promise<Answer<{ id: string }>> =>
    this.buyer.at(this.shop.node(node)).call('POST', '/api/payments', { orderId: this.id, [card.startsWith('tok_') ? 'token' : 'paymentMethod']: card }, headers);
  answer = (passes: boolean): Intent => this.shop.stripe.ledger.answerChallenge(this.intent.client_secret, passes);
  sync = (body = {}): Promise<Answer<Sale>> => this.buyer.call('POST', `/api/orders/${this.id}/payment/sync`, body);
  cancel = (): Promise<unknown> => this.buyer.ok('DELETE', `/api/orders/${this.id}`);
  refund = (body = {}, by: Caller = this.seller, headers = {}): Promise<Answer<Refund>> => by.call('POST', `/api/orders/${this.id}/refunds`, body, headers);
  sale = (): Promise<Sale> => this.seller.ok('GET', `/api/orders/${this.id}/payment`);
  order = (): Promise<Order> => this.buyer.ok('GET', `/api/orders/${this.id}`);
  status = async (): Promise<string> => (await this.order()).status;
  refunds = async (): Promise<string[]> => (await this.sale()).refunds.map(({ status }) => status);
  history = async (): Promise<string[]> => (await this.buyer.ok<{ event: string }[]>('GET', `/api/orders/${this.id}/history`)).map(({ event }) => event);
  isForSale = async (): Promise<boolean> => (await this.buyer.ok<Ticket>('GET', `/api/tickets/${this.ticketId}`)).orderId === undefined;
  /** Releases the proceeds and runs the payouts. */
  payOut = async (): Promise<void> => {
    await this.shop.operator.ok('POST', `/api/admin/orders/${this.id}/instructions`, { instruction: 'release', reason: 'Delivered' });
    await this.shop.operator.ok('POST', '/api/admin/payouts');
  };
  kept = (): number => this.shop.stripe.ledger.kept(this.id);
}
