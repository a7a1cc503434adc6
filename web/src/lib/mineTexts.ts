// The words of what one has bought and sells (see texts.ts).
export const mineTexts = {
  mine: {
    title: 'My tickets',
    lead: 'What you have bought, and what was given to you.',
    toPay: 'Waiting for payment',
    bought: 'Bought',
    selling: 'Listings',
    sellingLead: 'The single tickets that you sell and have sold.',
    codes: 'Ticket codes',
    received: 'Given to you',
    allOrders: 'All my orders',
    nothingBought: 'You have not bought a ticket yet',
    empty: 'You are not selling anything yet',
    emptyBody: 'Have a ticket from this shop that you cannot use? Offer it for resale, and its buyer gets a code that works.',
    forSale: 'For sale',
    held: 'On hold',
    sold: 'Sold',
    edit: 'Change',
    trail: 'Paper trail',
    since: { held: (time: string) => `since ${time}`, sold: (time: string) => `on ${time}` },
  },

  status: { on_resale: 'Sold, and offered again by its holder', void: 'Refunded and void', withdrawn: 'Withdrawn', suspended: 'Suspended: not for sale at the moment', taken_down: 'Taken down' },
  withdraw: { open: 'Withdraw', about: 'Nobody can buy it afterwards. This cannot be undone.', submit: 'Withdraw the listing', done: 'The listing is withdrawn.' },
  withdrawalPending: 'A buyer has it on hold. It is withdrawn when the hold ends, unless they pay first.',
  hold: { open: 'End the hold', about: 'The buyer’s unpaid order is cancelled, and the ticket goes back on sale.', submit: 'Cancel the buyer’s order', done: 'The hold has ended.' },
  cap: { open: 'Resale cap', label: 'Highest resale price', about: 'Leave it empty for no cap. 0 forbids resale.', submit: 'Save the cap', done: 'The cap is saved.' },

  orders: {
    title: 'My orders',
    lead: 'Everything you have reserved, bought or let go.',
    empty: 'No orders yet',
    emptyBody: 'When you buy a ticket, you will find it here.',
    emptyAction: 'See what is for sale',
    status: {
      created: 'Waiting for payment',
      'awaiting:payment': 'Payment in progress',
      complete: 'Paid',
      cancelled: 'Cancelled',
    },
    left: (time: string) => `${time} left`,
  },
};
