// The parties to a show's sales, and what each has gained or lost at Stripe, in cents.
import { expect } from 'vitest';
import type { Debt, Ledger, Order, Refund, Sale } from '../../src/lib/schema';
import type { Account } from '../stripe/ledger';
import type { Intent } from '../stripe/objects';
import { expectReconciled, onboardedSeller, with_connect } from './scene';
import type { Answer, Caller, Settings, Shop } from './shop';

/** The fee is 5%, and payouts run only when a test asks. */
export const with_payouts: Settings = { ...with_connect, 'payments.payout_every': '0s' };

export interface Party {
  caller: Caller;
  account: Account;
  orders: string[];
}

export class PaidOrder {
  constructor(
    private readonly shop: Shop,
    readonly id: string,
    readonly ticketId: string,
  ) {}

  get intent(): Intent {
    return this.shop.stripe.ledger.intentsOf(this.id).at(-1) as Intent;
  }

  sale = (): Promise<Sale> => this.shop.operator.ok('GET', `/api/orders/${this.id}/payment`);
  refund = (by: Caller, body = {}): Promise<Answer<Refund>> => by.call('POST', `/api/orders/${this.id}/refunds`, body);
  debt = async (): Promise<Debt | undefined> => (await this.shop.operator.ok<Debt[]>('GET', '/api/admin/ledger/debts')).find(({ orderId }) => orderId === this.id);
}

export class Parties {
  private readonly shopAtStart: number;

  private constructor(
    private readonly shop: Shop,
    readonly showId: string,
    readonly first: Party,
    readonly second: Party,
    readonly seller: Party,
  ) {
    this.shopAtStart = this.shopBeforeFees();
  }

  /** Two buyers, who can be paid for a resale, and the seller of a published show. */
  static async gather(shop: Shop, price = 100): Promise<Parties> {
    const party = async (): Promise<Party> => {
      const { seller, account } = await onboardedSeller(shop);
      return { caller: seller, account, orders: [] };
    };
    const [first, second, seller] = await Promise.all([party(), party(), party()]);
    const categories = [{ name: 'Floor', price, capacity: 20 }];
    const { id } = await seller.caller.ok('POST', '/api/shows', { title: 'Gala', venue: 'Hall', startsAt: '2047-06-14T19:30', timeZone: 'Europe/Berlin', categories });
    await seller.caller.ok('POST', `/api/shows/${id}/publish`);
    return new Parties(shop, id, first, second, seller);
  }

  order = async (buyer: Party, wanted: object = this.places(1)): Promise<PaidOrder> => {
    const { id, ticket } = await buyer.caller.ok<Order>('POST', '/api/orders', wanted);
    buyer.orders.push(id);
    return new PaidOrder(this.shop, id, ticket.id);
  };

  pay = (buyer: Party, { id }: PaidOrder): Promise<unknown> => buyer.caller.ok('POST', '/api/payments', { orderId: id, paymentMethod: 'pm_card_visa' });

  buy = async (buyer: Party, wanted?: object): Promise<PaidOrder> => {
    const order = await this.order(buyer, wanted);
    await this.pay(buyer, order);
    return order;
  };

  places = (quantity: number): object => ({ showId: this.showId, items: [{ category: 'Floor', quantity }] });
  offer = ({ ticketId }: PaidOrder): Promise<Answer<unknown>> => this.first.caller.call('POST', `/api/tickets/${ticketId}/resale`, { price: 60 });

  /** The first buyer resells to the second at 60. */
  resell = async (bought: PaidOrder): Promise<PaidOrder> => {
    await expect.poll(async () => (await this.offer(bought)).status).toBe(200);
    return this.buy(this.second, { ticketId: bought.ticketId });
  };

  cancelShow = (): Promise<unknown> => this.seller.caller.ok('POST', `/api/shows/${this.showId}/cancel`);
  runPayouts = (): Promise<unknown> => this.shop.operator.ok('POST', '/api/admin/payouts');

  release = async (): Promise<void> => {
    await this.shop.operator.ok('POST', `/api/admin/shows/${this.showId}/instructions`, { instruction: 'release', reason: 'The show is over' });
  };

  /** Whatever is held reaches the seller's bank. */
  payOutSeller = async (): Promise<void> => {
    await this.release();
    await this.runPayouts();
    this.shop.stripe.ledger.payOut(this.seller.account);
  };

  /** Of the first buyer, the second buyer, the seller, and the shop before Stripe's fees. */
  balances = (): number[] => {
    const of = ({ account, orders }: Party): number => account.balance + account.paidOut - this.shop.stripe.ledger.spentOn(...orders);
    return [of(this.first), of(this.second), of(this.seller), this.shopBeforeFees() - this.shopAtStart];
  };

  afterPayouts = async (): Promise<number[]> => {
    await this.runPayouts();
    return this.balances();
  };

  private shopBeforeFees(): number {
    const { earned, fees } = this.shop.stripe.ledger.balance;
    return earned + fees;
  }
}

export async function booksOf(shop: Shop): Promise<Ledger['books'][number] | undefined> {
  return (await shop.operator.ok<Ledger>('GET', '/api/admin/ledger')).books[0];
}

/** Reconciliation finds nothing, and the ledger has Stripe's balance and fees to the cent. */
export async function expectBooksAgree(shop: Shop): Promise<void> {
  const { ledger, webhooks } = shop.stripe;
  await expect.poll(() => webhooks.pending).toBe(0);
  await expectReconciled(shop);
  expect(await booksOf(shop)).toMatchObject({ gateway: ledger.balance.earned / 100, gatewayCosts: ledger.balance.fees / 100 });
}
