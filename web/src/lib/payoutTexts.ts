// The words of the sales page, payouts and the operator's payment tools (see texts.ts).
export const payoutTexts = {
  title: 'Sales and payouts',
  lead: 'What you have sold, and what is left after fees and refunds.',
  list: 'Orders',
  empty: 'No sales yet',
  emptyBody: 'A sale appears here when its buyer has paid.',
  live: 'Totals',
  test: 'Test totals (no real money)',
  amounts: { sales: 'Sales', fees: 'Fees', refunds: 'Refunds', disputes: 'Chargebacks', owed: 'Owed to buyers', covered: 'Resale cover', net: 'Net' },
  order: (id: string): string => `Order ${id}`,
  unpaid: 'This order has not been paid.',
  ticket: { void: 'Ticket voided', relisted: 'Ticket back on sale', resold: 'Ticket resold' },

  refund: {
    open: 'Refund…',
    again: 'Refund again…',
    relist: 'Put the ticket back on sale',
    warning: 'The buyer’s ticket stops being valid. A refund cannot be undone.',
    undoesResale: 'This undoes the resale: the ticket returns to the reseller, who is not paid for it. A refund cannot be undone.',
    confirm: (amount: string): string => `Refund ${amount}`,
    confirmFree: 'Take back, with nothing to refund',
    close: 'Do not refund',
    requested: 'The refund has been requested.',
    voided: 'voided',
    notCovered: {
      title: 'The refund was not made: the seller’s money does not cover it',
      ownTitle: 'The refund was not made: your money does not cover it',
      body: 'A refund that you start is paid from the shop’s own money if necessary.',
      ownBody: 'This sale was already paid out, and the money could not be taken back. The tickets stay valid. Try again when your Stripe balance or your due amount covers it, or ask the operator to refund it.',
    },
    advanced: 'If the seller’s money does not cover it, the shop pays and the seller owes it.',
  },

  amount: {
    open: 'Refund an amount…',
    label: 'Amount',
    hint: (most: string): string => `At most ${most}. The tickets stay valid unless nothing of the payment is left.`,
    invalid: (most: string): string => `Enter an amount above zero and up to ${most}.`,
    submit: 'Refund this amount',
    confirm: (amount: string, isAll: boolean) => ({
      question: `Refund ${amount}?`,
      consequence: `${isAll ? 'Nothing of the payment is left then, so its tickets stop being valid.' : 'The tickets stay valid.'} A refund cannot be undone.`,
      yes: `Yes, refund ${amount}`,
      no: 'Do not refund',
    }),
  },

  void: {
    open: 'Void without a refund…',
    reason: 'Reason for the buyer',
    reasonHint: 'The buyer is told this reason, and it is kept permanently.',
    noReason: 'Enter the reason.',
    submit: 'Void',
    confirm: (count: number) => ({
      question: count === 1 ? 'Void this ticket without a refund?' : `Void ${count} tickets without a refund?`,
      consequence: 'A void ticket does not admit, and the buyer gets no money back. This cannot be undone.',
      yes: 'Yes, void',
      no: 'Do not void',
    }),
    done: (count: number): string => (count === 1 ? 'The ticket is void.' : 'The tickets are void.'),
    unchanged: 'Not every ticket was voided, because it had been refunded or resold meanwhile.',
  },

  proceeds: {
    heldUntil: (amount: string, time: string): string => `${amount} is held until ${time}.`,
    held: (amount: string): string => `${amount} is held.`,
    frozen: 'A dispute holds money back until the bank has decided.',
    released: (amount: string): string => `${amount} has been released.`,
    covered: (amount: string): string => `${amount} of the chargeback is covered by the ticket’s resale.`,
    withheld: (amount: string): string => `${amount} was kept to cover a chargeback of the sale before this one.`,
    debt: (amount: string): string => `${amount} has to be given back to the shop.`,
    needsReview: 'No money moves for this order until the operator has reviewed it.',
  },

  payouts: {
    none: { title: 'Set up payouts before you sell', body: 'Stripe verifies who you are and asks where to send your money.', action: 'Set up payouts' },
    pending: { title: 'Your payout account is not ready yet', body: 'Stripe needs more details, or is still checking them.', action: 'Continue setup' },
    active: 'Payouts are set up',
    fee: (percent: string): string => `The platform fee is ${percent} of each sale.`,
    country: 'Country',
    countryHint: 'Its two-letter code, such as DE. Leave it empty for the shop’s country. It cannot be changed later.',
  },

  operator: {
    title: 'Payments',
    orderId: 'Order ID',
    orderIdHint: 'From the order’s address, or from the payment’s metadata in Stripe.',
    invalidId: 'An order ID has 24 hexadecimal digits.',
    find: 'Find the sale',
  },
};
