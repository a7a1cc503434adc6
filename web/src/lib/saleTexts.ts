// The words for the state of a payment, shared by buyers, sellers and operators (see texts.ts).
export const saleTexts = {
  test: 'Test payment: no real money moved',
  refund: { requested: 'Refund requested', pending: 'Refund pending', succeeded: 'Refunded', failed: 'Refund failed' },
  returned: 'Returned, with nothing to refund',
  source: { seller: 'by the seller', operator: 'by the operator', holder: 'given back by its holder', gateway: 'at the payment provider', automatic: 'automatically' },
  dispute: {
    inquiry: 'Bank inquiry open',
    open: 'Dispute open',
    won: 'Dispute closed, payment stands',
    lost: 'Dispute closed, payment charged back',
  },
  owed: (amount: string): string => `${amount} is still owed to the buyer`,
  owedBody: 'The seller or the operator can send the refund again.',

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
