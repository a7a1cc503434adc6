// The words for the state of a payment, shared by buyers, sellers and operators (see texts.ts).
export const saleTexts = {
  test: 'Test payment: no real money moved',
  refund: { requested: 'Refund requested', pending: 'Refund pending', succeeded: 'Refunded', failed: 'Refund failed' },
  returned: 'Returned, with nothing to refund',
  source: { seller: 'by the seller', operator: 'by the operator', holder: 'given back by its holder', gateway: 'at the payment provider', automatic: 'automatically' },
  inAnotherWay: 'paid by the shop in another way, not to the card',
  dispute: {
    inquiry: 'Bank inquiry open',
    open: 'Dispute open',
    won: 'Dispute closed, payment stands',
    lost: 'Dispute closed, payment charged back',
  },
  answerBy: (time: string): string => `The shop’s evidence is due by ${time}.`,
  notCovered: 'The seller’s money did not cover it, so nothing was sent.',
  owed: (amount: string): string => `${amount} is still owed to the buyer`,
  owedToYou: (amount: string): string => `${amount} is still owed to you`,
  owedBecause: {
    underWay: 'The refund is under way, and has not been sent yet.',
    awaitsCover: 'It is sent as soon as the seller’s money covers it, or when the operator pays it.',
    unsent: 'It could not be sent yet. The debt is recorded, and the operator can see it. The shop will try again.',
  },
  voided: 'Voided without a refund: ',
  reason: 'Reason: ',
  undone: { title: 'The resale was undone', body: 'Its payment went back, so the ticket returns to the reseller with a new code, unless it was used.' },
  cameBack: { title: 'Your resale was undone', body: 'Its buyer’s payment went back, so you are not paid for it. The ticket has come back with a new code.' },

  challenge: {
    title: 'Confirm this payment with your bank',
    body: 'Your bank asks for 3-D Secure authentication. You can reload this page: the ticket stays held, and you pay at most once.',
    open: 'Open the bank’s window',
    failed: 'The confirmation did not finish. Check that nothing blocks js.stripe.com, and try again.',
    sandbox: 'Sandbox bank',
    sandboxBody: 'A real bank would ask for a code, or for approval in its app.',
    pass: 'Approve the payment',
    fail: 'Fail the challenge',
  },
};
