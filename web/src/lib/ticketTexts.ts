// The words of a ticket's page (see texts.ts).
const heldFor = (duration: string) => `It is held for you for ${duration}.`;

export const ticketTexts = {
  ticketPage: {
    title: 'Ticket',
    buy: (price: string) => `Buy for ${price}`,
    buying: 'Reserving it…',
    spoken: { open: (price: string) => `For sale for ${price}.`, held: 'A buyer has it on hold.', sold: 'It has been sold.' },
    heldFor,
    steps: (duration: string) => [
      { name: 'Buy', does: heldFor(duration) },
      { name: 'Pay', does: 'By card, within that time. Change your mind and you pay nothing.' },
      { name: 'Go', does: 'It is yours, and only yours.' },
    ],
    signInToBuy: 'Sign in to buy',
    own: 'It is for sale. You can change it until somebody has it on hold.',
    edit: 'Change title or price',
    another: 'Sell another like it',
    heldTitle: 'Someone is buying this ticket',
    heldUntil: (time: string, left: string) =>
      `It will be back on sale by ${time} (in ${left}) unless they buy it. This page will show it at once.`,
    heldOverdue: 'Their time is up. Any moment now it will be sold, or back on sale.',
    heldByYou: 'On hold for you',
    heldByYouBody: 'You have an open order for this ticket.',
    toOrder: 'Go to my order',
    soldTitle: 'This ticket is sold',
    soldBody: 'Others are still for sale.',
    soldToYou: 'You bought this ticket',
    soldByYou: 'You sold this ticket',
    faster: 'Someone else got it first',
    repriced: (price: string) => `It costs ${price} now`,
    renamed: (title: string) => `It is called “\u2068${title}\u2069” now`,
    changedBody: (before: string) => `It was ${before} when you clicked. You have paid nothing yet: pay for it as it is now, or let it go.`,
    trail: 'Paper trail',
    trailLead: 'Everything that has happened to this ticket, in order.',
    trailMore: 'Show later entries',
    events: {
      created: (price: string) => `Listed for ${price}`,
      repriced: (from: string, to: string) => `Price ${from} → ${to}`,
      retitled: (from: string) => `Was called “\u2068${from}\u2069”`,
      edited: 'Saved without changes',
      reserved: 'On hold for a buyer',
      released: 'Back for sale',
      sold: 'Sold',
    },
  },
};
