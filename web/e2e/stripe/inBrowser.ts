// Stand-ins for Stripe.js, the Connect onboarding form and a seller's dashboard, served by request interception.
import type { BrowserContext } from 'playwright-core';
import type { Ledger } from './ledger';

export const card_numbers = { visa: '4242424242424242', chargeDeclined: '4000000000000002', threeDSecure2Required: '4000000000003220' };
/** Typed instead of a card number, it stands for a method that leaves the page, such as iDEAL. */
export const through_bank = 'bank';

const stripe_js = `window.Stripe = () => ({
  elements: (options) => {
    window.standInOptions = options;
    const input = Object.assign(document.createElement('input'), { ariaLabel: 'Card number' });
    return { input, update() {}, submit: async () => ({}), create: () => ({ mount: (target) => target.append(input), destroy: () => input.remove() }) };
  },
  createConfirmationToken: ({ elements: { input }, params }) => standInToken(input.isConnected ? input.value : '', params.return_url),
  handleNextAction: ({ clientSecret }) => new Promise(async (resolve) => {
    if (await standInRedirects()) return location.assign('https://bank.invalid/?' + clientSecret);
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
  let returnUrl = ''; // of a payment through a bank's page
  await context.exposeFunction('standInToken', (number: string, url: string) => {
    returnUrl = number === through_bank ? url : '';
    const [card] = returnUrl ? ['threeDSecure2Required'] : (Object.entries(card_numbers).find(([, known]) => known === number) ?? []);
    return card ? { confirmationToken: ledger.createConfirmationToken(`tok_${card}`) } : { error: { message: 'Your card number is incomplete.' } };
  });
  await context.exposeFunction('standInRedirects', () => returnUrl !== '');
  await context.route('https://bank.invalid/**', (route, request) => {
    const secret = new URL(request.url()).search.slice(1);
    return route.fulfill(html(`<button onclick="standInChallenge('${secret}', true).then(() => this.remove())">Approve</button><a href="${returnUrl}?payment_intent_client_secret=${secret}">Back to the shop</a>`));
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
