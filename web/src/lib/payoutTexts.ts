// The words of the sales page, payouts and the operator's payment tools (see texts.ts).
export const payoutTexts = {
  title: 'Sales and payouts',
  lead: 'What you have sold, and what is left after fees and refunds.',
  list: 'Orders',
  empty: 'No sales yet',
  emptyBody: 'A sale appears here when its buyer has paid.',
  live: 'Totals',
  test: 'Test totals (no real money)',
  amounts: { sales: 'Sales', fees: 'Fees', refunds: 'Refunds', disputes: 'Chargebacks', owed: 'Owed to buyers', net: 'Net' },
  order: (id: string): string => `Order ${id}`,
  unpaid: 'This order has not been paid.',
  ticket: { void: 'Ticket voided', relisted: 'Ticket back on sale', resold: 'Ticket resold' },

  refund: {
    open: 'Refund…',
    again: 'Refund again…',
    relist: 'Put the ticket back on sale',
    warning: 'The buyer’s ticket stops being valid. A refund cannot be undone.',
    confirm: (amount: string): string => `Refund ${amount}`,
    confirmFree: 'Take back, with nothing to refund',
    close: 'Do not refund',
    requested: 'The refund has been requested.',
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
