// The platform's balance at Stripe, as a list of balance transactions in one currency.
import type Stripe from 'stripe';
import { type BalanceTransaction, newId, nowSeconds } from './objects.ts';

export interface BalanceOptions {
  /** Stripe's prices. The default is 2.9% and 30 for a charge, and 1,500 for a dispute. */
  fees?: { basisPoints: number; fixed: number; dispute: number };
  /** The shop's own money at the start. The default is enough for every refund. */
  funds?: number;
  /** The account has only this currency, and converts every other at this rate. */
  settlement?: { currency: string; rate: number };
}

const default_fees = { basisPoints: 290, fixed: 30, dispute: 1500 };
const default_funds = 100_000_000;

const categories = {
  charge: 'charge',
  refund: 'refund',
  refund_failure: 'refund_failure',
  adjustment: 'dispute',
  transfer: 'transfer',
  transfer_refund: 'transfer_reversal',
  application_fee: 'platform_earning',
  application_fee_refund: 'platform_earning_refund',
  stripe_fee: 'fee',
  payout: 'payout',
  topup: 'topup',
} satisfies Partial<Record<Stripe.BalanceTransaction.Type, string>>;

type Type = keyof typeof categories;

export class Balance {
  readonly transactions = new Map<string, BalanceTransaction>();
  readonly prices: NonNullable<BalanceOptions['fees']>;
  /** What transfers and refunds can use. Money is available at once. */
  available: number;
  currency: string;
  onCredit: () => void = () => undefined;
  private readonly options: BalanceOptions;

  constructor(options: BalanceOptions) {
    this.options = options;
    this.prices = options.fees ?? default_fees;
    this.available = options.funds ?? default_funds;
    this.currency = options.settlement?.currency ?? 'usd';
  }

  /** An amount as the account holds it. */
  settled(amount: number, currency: string): { amount: number; currency: string } {
    const { settlement } = this.options;
    if (!settlement || settlement.currency === currency) return { amount, currency };
    return { amount: Math.sign(amount) * Math.round(Math.abs(amount) * settlement.rate), currency: settlement.currency };
  }

  chargeFee(amount: number, currency: string): number {
    return Math.round((this.settled(amount, currency).amount * this.prices.basisPoints) / 10_000) + this.prices.fixed;
  }

  /** `amount` is in the currency of the source, and `fee` in that of the account. */
  post(type: Type, amount: number, source: { id: string | null; currency: string }, fee = 0): BalanceTransaction {
    const settled = this.settled(amount, source.currency);
    const transaction: BalanceTransaction = {
      id: newId('txn'),
      object: 'balance_transaction',
      created: nowSeconds(),
      ...settled,
      exchange_rate: settled.currency === source.currency ? null : (this.options.settlement?.rate ?? null),
      fee,
      net: settled.amount - fee,
      type,
      reporting_category: type === 'adjustment' && amount > 0 ? 'dispute_reversal' : categories[type],
      source: source.id,
    };
    this.transactions.set(transaction.id, transaction);
    this.currency = settled.currency;
    this.available += transaction.net;
    return transaction;
  }

  /** The shop moves money to its bank account. */
  payOut(amount = this.available): void {
    this.post('payout', -amount, { id: null, currency: this.currency });
  }

  /** The shop adds money. Refunds that were waiting for it are sent. */
  topUp(amount: number): void {
    this.post('topup', amount, { id: null, currency: this.currency });
    this.onCredit();
  }

  /** A fee that belongs to no charge, such as the monthly one for Connect. */
  bill(amount: number): void {
    this.post('stripe_fee', -amount, { id: null, currency: this.currency });
  }

  /** The sum of these types of transaction, before fees. */
  sum(...types: Type[]): number {
    return [...this.transactions.values()].reduce((sum, { type, amount }) => sum + (types.includes(type as Type) ? amount : 0), 0);
  }

  /** All that Stripe has charged. */
  get fees(): number {
    return [...this.transactions.values()].reduce((sum, { fee }) => sum + fee, 0) - this.sum('stripe_fee');
  }

  /** What selling has added to the balance, after fees. It leaves out the funds, top-ups and bank payouts. */
  get earned(): number {
    return this.available - (this.options.funds ?? default_funds) - this.sum('payout', 'topup');
  }
}
