// Stripe's card field, loaded from Stripe when the node has a key for it. Card numbers stay in Stripe's frame.
interface StripeElement {
  mount(target: HTMLElement): void;
  destroy(): void;
  update(options: { style: object }): void;
}
interface StripeApi {
  elements(): { create(type: 'card', options: { style: object; hidePostalCode?: boolean }): StripeElement };
  createToken(element: StripeElement): Promise<{ token?: { id: string }; error?: { message?: string } }>;
  createPaymentMethod(options: { type: 'card'; card: StripeElement; billing_details: { email?: string } }): Promise<{ paymentMethod?: { id: string }; error?: { message?: string } }>;
  handleNextAction(options: { clientSecret: string }): Promise<{ error?: { message?: string } }>;
}
declare global {
  interface Window {
    Stripe?: (key: string, options: { locale: string }) => StripeApi;
  }
}

let loading: Promise<void> | null = null;

function load(usesIntents: boolean): Promise<void> {
  loading ??= new Promise<void>((resolve, reject) => {
    const script = document.createElement('script');
    // The same release as the server's Stripe-Version.
    script.src = usesIntents ? 'https://js.stripe.com/endive/stripe.js' : 'https://js.stripe.com/v3/';
    script.onload = () => resolve();
    script.onerror = () => {
      loading = null; // the next try loads it again
      script.remove();
      reject(new Error('Stripe.js'));
    };
    document.head.append(script);
  });
  return loading;
}

async function connect(key: string, usesIntents: boolean): Promise<StripeApi> {
  if (!window.Stripe) await load(usesIntents);
  if (!window.Stripe) throw new Error('Stripe.js');
  return window.Stripe(key, { locale: document.documentElement.lang });
}

/** Shows the bank's 3-D Secure dialog until it closes. Only the server decides whether the order is paid. */
export async function runChallenge(key: string, clientSecret: string): Promise<void> {
  const { error } = await (await connect(key, true)).handleNextAction({ clientSecret });
  if (error) throw new Error(error.message);
}

export interface CardForm {
  tokenize(): Promise<string>; // throws an Error with Stripe's words
  remove(): void;
}

/** With `email`, the buyer can be told of a refund even if a restore loses the account. */
export async function mountCard(key: string, usesIntents: boolean, target: HTMLElement, email?: string): Promise<CardForm> {
  const stripe = await connect(key, usesIntents);
  // As the page is lit, which may change while somebody types.
  const style = () => {
    const { color, fontFamily } = getComputedStyle(target);
    return { style: { base: { color, fontFamily, fontSize: '16px' } } };
  };
  const card = stripe.elements().create('card', style());
  card.mount(target);
  const relight = () => card.update(style());
  const lights = new MutationObserver(relight);
  lights.observe(document.documentElement, { attributeFilter: ['data-theme'] });
  const dusk = window.matchMedia?.('(prefers-color-scheme: dark)');
  dusk?.addEventListener('change', relight);
  return {
    async tokenize() {
      if (usesIntents) {
        const { paymentMethod, error } = await stripe.createPaymentMethod({ type: 'card', card, billing_details: { email } });
        if (!paymentMethod) throw new Error(error?.message ?? '');
        return paymentMethod.id;
      }
      const { token, error } = await stripe.createToken(card);
      if (!token) throw new Error(error?.message ?? '');
      return token.id;
    },
    remove() {
      lights.disconnect();
      dusk?.removeEventListener('change', relight);
      card.destroy();
    },
  };
}
