export const waitingListTexts = {
  title: 'Waiting list',
  lead: 'Returned tickets are offered in order. When it is your turn, they are held for you and appear in your orders.',
  category: 'Sold-out category',
  quantity: 'Tickets wanted',
  join: 'Join the waiting list',
  signIn: 'Sign in to join the waiting list',
  leave: 'Leave the list',
  position: (position: number): string => `You are number ${position} on the waiting list`,
  wish: (quantity: number, category = 'any category'): string => `You asked for ${quantity} × ${category}.`,
  offered: 'Tickets are held for you',
  heldUntil: (time: string): string => `The offer is open until ${time}.`,
  openOffer: 'See the offer',
};
