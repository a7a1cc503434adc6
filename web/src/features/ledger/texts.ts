// The words of balances, statements and the operator's books.
import { formatCount } from '@/lib/format';

const orders = (count: number): string => (count === 1 ? '1 order' : `${formatCount(count)} orders`);
const final = 'This cannot be undone.';

export const words = {
  modes: { live: 'Real money', test: 'Test money', sandbox: 'Sandbox money' },
  unavailable: 'The ledger cannot be read at the moment. During an upgrade, it opens once every node runs the new release.',

  balance: {
    titles: { live: 'Your balance', test: 'Test balance (no real money)' },
    names: { held: 'Held', due: 'Due', paid: 'Paid out', debt: 'Debt' },
    held: (delay: string): string => `Proceeds are held until ${delay} after the show ends, or after the sale of a ticket without a show. They are then due, and go out with the next transfer.`,
    direct: 'Your share of each sale goes to your Stripe account with the payment.',
    debt: (amount: string): string => `You owe the shop ${amount}`,
    debtBody: 'A sale was refunded or charged back after it had been paid out. The debt is taken from your Stripe balance or from your next proceeds.',
    refused: 'Stripe refused the last payout or reversal',
    refusal: (time: string, reason: string): string => `${time}: ${reason}`,
    refusedBody: 'Whatever is still due or owed is tried again. Check in your Stripe dashboard whether your account needs attention.',
    dashboard: 'Open your Stripe dashboard',
    transfers: 'Latest transfers',
    transferColumns: ['Date', 'Amount', 'Taken back', 'Stripe ID'],
    test: (text: string): string => `${text} (test)`,
  },

  statements: {
    title: 'Statements',
    of: (mode: string): string => `${mode}: statements`,
    lead: 'An amount counts in the month (UTC) in which it was posted, so a later refund does not change an earlier statement.',
    none: 'There are no statements yet.',
    month: 'Month',
    count: 'Orders',
    columns: { sales: 'Sales', fees: 'Fees', refunds: 'Refunds', disputes: 'Chargebacks', owed: 'Owed to buyers', covered: 'Resale cover', net: 'Net', paid: 'Paid out' },
    closing: { held: 'Held at the end', due: 'Due at the end', debt: 'Debt at the end' },
    ofSeller: 'A seller’s statements',
    seller: 'Seller’s user ID',
    show: 'Show statements',
  },

  books: {
    title: 'The shop’s books',
    unopened: 'Payments from before the upgrade are still being entered. The balances include them, but the lists below do not yet.',
    truncated: 'There are so many debts that the advanced amount counts only the oldest.',
    overpaid: (amount: string): string => `This payee owes ${amount} of a payout for sales that the restored backup does not have. Payout runs collect it.`,
    balances: { gateway: 'At Stripe', held: 'Held for payees', due: 'Due to payees', owed: 'Owed to buyers', debts: 'Owed by payees', advanced: 'Of that, advanced', disputed: 'In open disputes' },
    result: { commission: 'Commission', gatewayCosts: 'Stripe’s fees', result: 'Result' },
    about: 'Stripe’s fees are as of the last reconciliation. The amount at Stripe includes what Stripe has paid to the shop’s bank account.',
    byMonth: (mode: string): string => `${mode}: result by month`,
  },

  restore: {
    title: 'No money moves until the shop is reconciled',
    body: (time: string): string => `A backup was restored on ${time}. Refunds and payouts wait until “usher payments reconcile --original-stopped” has compared the shop with Stripe.`,
  },

  order: (id: string): string => `Order\u00a0${id}`,
  payee: (id: string): string => `Payee\u00a0${id}`,
  paidAt: (time: string): string => `Paid ${time}`,
  test: 'Test payment',
  more: 'Show more',

  debts: {
    title: 'Debts and orders under review',
    none: 'Nobody is owed money, and no order needs a review.',
    owed: (amount: string): string => `The buyer is owed ${amount}.`,
    payeeDebt: (amount: string): string => `The payee owes ${amount}.`,
    advanced: (amount: string): string => `The shop has advanced ${amount} of it.`,
    awaitsCover: 'The refund waits for the payee’s money.',
    underWay: 'The refund is under way.',
    disputeOpen: 'The buyer’s bank is deciding a dispute. Do not pay in another way until it has.',
    failed: (reason: string): string => `The last refund failed: ${reason}.`,
    review: 'Under review: its money had gone wrong before the upgrade, and none moves until you decide.',
  },

  disputes: {
    title: 'Open disputes',
    none: 'No dispute is open.',
    lead: 'Submit evidence in Stripe’s dashboard.',
    kinds: { inquiry: 'Inquiry', dispute: 'Dispute' },
    line: (kind: string, amount: string, reason: string): string => `${kind} over ${amount}${reason && ` (${reason})`}.`,
    answerBy: (time: string): string => `Answer by ${time}.`,
  },

  held: {
    title: 'Held money',
    none: 'No money is held.',
    until: (amount: string, time: string): string => `${amount} is held until ${time}.`,
    open: (amount: string): string => `${amount} is held.`,
    frozen: 'A dispute holds money back.',
    limit: (time: string): string => `It reaches the holding limit on ${time}.`,
    nearsLimit: 'Held money nears the holding limit',
    nearsLimitBody: 'Stripe limits how long a shop may hold a payee’s money. Release it early, or refund it. See “Held money” on the Money tab.',
  },

  decision: {
    reason: 'Reason',
    reasonHint: 'It is kept permanently.',
    noReason: 'Enter the reason.',
    wholeShow: 'For all orders of this show',
    openFor: (action: string, order: string): string => `${action} Order ${order}`,
    no: 'Leave it as it is',
    pay: {
      open: 'Pay from the shop’s money…',
      submit: 'Pay',
      one: (amount: string): string => `Pay the buyer ${amount} now?`,
      all: 'Pay everything that this show’s buyers are owed?',
      consequence: `The shop advances what the payee’s money does not cover, and may never get it back. ${final}`,
      yes: 'Yes, pay',
      done: (count: number): string => `Payment was ordered for ${orders(count)}.`,
    },
    record: {
      open: 'Record as paid in another way…',
      submit: 'Record as paid',
      one: (amount: string): string => `Has the buyer received ${amount} in another way?`,
      all: 'Have all of this show’s buyers received what they are owed in another way? Leave out those with a dispute or a refund under way.',
      consequence: `The debt ends, and no refund is sent for it. ${final}`,
      yes: 'Yes, it was paid',
      done: (count: number): string => `Recorded as paid: ${orders(count)}.`,
      skipped: (ids: string[]): string =>
        `Not recorded, because of a dispute or a refund that is under way: ${ids.join(', ')}. These buyers may still get the money on their card.`,
    },
    accept: {
      open: 'End the review…',
      submit: 'End the review',
      one: (): string => 'End the review of this order?',
      all: 'End the review of all orders of this show?',
      consequence: `From then on the usual rules apply, so refunds may be sent and payouts made or taken back. ${final}`,
      yes: 'Yes, end it',
      done: (count: number): string => `The review has ended for ${orders(count)}.`,
    },
    release: {
      open: 'Release early…',
      submit: 'Release',
      one: (amount: string): string => `Release ${amount} now?`,
      all: 'Release the held money of all orders of this show?',
      consequence: `It goes out with the next payout, unless it is disputed. A later refund then depends on the payee’s money. ${final}`,
      yes: 'Yes, release',
      done: (count: number): string => `Released: ${orders(count)}.`,
    },
  },

  payouts: {
    title: 'Payouts',
    about: 'Payouts run at the interval payments.payout_every, unless that is 0s. A run collects the payees’ debts and transfers what is due. It releases no held money.',
    action: 'Run payouts now',
    confirm: { question: 'Run payouts now?', consequence: 'Money is transferred to every payee who has a due balance.', yes: 'Yes, run them', no: 'Not now' },
    done: 'The payout run has finished.',
  },
};
