// Stand-ins for Stripe.js, the Connect onboarding form and a seller's dashboard, served by request interception.
import type { BrowserContext } from 'playwright-core';
import type { Ledger } from './ledger';

export const card_numbers = { visa: '4242424242424242', chargeDeclined: '4000000000000002', threeDSecure2Required: '4000000000003220' };

const stripe_js = `window.Stripe = () => ({
  elements: () => ({ create: () => {
    const input = Object.assign(document.createElement('input'), { ariaLabel: 'Card number' });
    return { input, mount: (target) => target.append(input), destroy: () => input.remove(), update() {} };
  } }),
  createPaymentMethod: ({ card, billing_details }) => standInPaymentMethod(card.input.isConnected ? card.input.value : '', billing_details.email),
  handleNextAction: ({ clientSecret }) => new Promise((resolve) => {
    const dialog = Object.assign(document.createElement('dialog'), { ariaLabel: '3-D Secure' });
    for (const textContent of ['Complete', 'Fail']) {
      const onclick = () => {
        dialog.remove();
        resolve(standInChallenge(clientSecret, textContent === 'Complete'));
      };
      dialog.append(Object.assign(document.createElement('button'), { textContent, onclick }));
    }
    document.body.append(dialog);
    dialog.showModal();
  }),
});`;

const html = (body: string): { contentType: string; body: string } => ({ contentType: 'text/html', body: `<!doctype html><link rel="icon" href="data:,">${body}` });

export async function interceptStripe(context: BrowserContext, ledger: Ledger): Promise<void> {
  await context.exposeFunction('standInPaymentMethod', (number: string, email?: string) => {
    const [card] = Object.entries(card_numbers).find(([, known]) => known === number) ?? [];
    return card ? { paymentMethod: ledger.createPaymentMethod(`tok_${card}`, email) } : { error: { message: 'Your card number is incomplete.' } };
  });
  await context.exposeFunction('standInChallenge', (clientSecret: string, passes: boolean) => {
    const paymentIntent = ledger.answerChallenge(clientSecret, passes);
    return paymentIntent.last_payment_error ? { error: paymentIntent.last_payment_error } : { paymentIntent };
  });
  await context.route('https://js.stripe.com/**', (route) => route.fulfill({ contentType: 'text/javascript', body: stripe_js }));
  await context.route('https://dashboard.stripe.invalid/**', (route) => route.fulfill(html('<h1>Stripe Express</h1>')));
  await context.route('https://connect.stripe.invalid/**', (route, request) =>
    route.fulfill(
      request.method() === 'GET'
        ? html('<form method="post"><button>Submit details</button></form>')
        : html(`<meta http-equiv="refresh" content="0;url=${ledger.onboard(request.url()).returnUrl}">`),
    ),
  );
}
