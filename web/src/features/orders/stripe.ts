// Stripe's forms, loaded from Stripe when the node has a key for it. Card numbers stay in Stripe's frame.
import type { Stripe, StripeElementLocale } from '@stripe/stripe-js';
import type { Currency } from '@/lib/format';

let loading: Promise<void> | null = null;

function load(): Promise<void> {
  loading ??= new Promise<void>((resolve, reject) => {
    const script = document.createElement('script');
    // The same release as the server's Stripe-Version.
    script.src = 'https://js.stripe.com/endive/stripe.js';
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

async function connect(key: string): Promise<Stripe> {
  if (!window.Stripe) await load();
  if (!window.Stripe) throw new Error('Stripe.js');
  return window.Stripe(key, { locale: document.documentElement.lang as StripeElementLocale });
}

/** Shows the bank's dialog until it closes, or leaves for the bank's page. Only the server decides whether the order is paid. */
export async function runChallenge(key: string, clientSecret: string): Promise<void> {
  const { error } = await (await connect(key)).handleNextAction({ clientSecret });
  if (error) throw new Error(error.message);
}

export interface CardForm {
  tokenize(): Promise<string>; // throws an Error with Stripe's words
  remove(): void;
}

function watchTheme(onChange: () => void): () => void {
  const choice = new MutationObserver(onChange);
  choice.observe(document.documentElement, { attributeFilter: ['data-theme'] });
  const system = window.matchMedia?.('(prefers-color-scheme: dark)');
  system?.addEventListener('change', onChange);
  return () => {
    choice.disconnect();
    system?.removeEventListener('change', onChange);
  };
}

// Where Stripe's unit is not the currency's own, as in actors/market/payments/stripe_amounts.cpp.
const stripe_decimals: Record<string, number> = { isk: 2, ugx: 2, mga: 0 };

/** The Payment Element, which offers wallets and banks as well as cards. */
export async function mountPayment(key: string, target: HTMLElement, total: number, { code, decimals }: Currency, methods: string[]): Promise<CardForm> {
  const stripe = await connect(key);
  const look = () => ({ appearance: { theme: getComputedStyle(target).colorScheme === 'dark' ? 'night' : 'stripe' } }) as const;
  const amount = Math.round(total * 10 ** (stripe_decimals[code] ?? decimals));
  const elements = stripe.elements({ mode: 'payment', amount, currency: code, allowedPaymentMethodTypes: methods, captureMethod: 'automatic', ...look() });
  const payment = elements.create('payment');
  payment.mount(target);
  const stopWatching = watchTheme(() => void elements.update(look()));
  return {
    async tokenize() {
      const submitted = await elements.submit();
      if (submitted.error) throw new Error(submitted.error.message);
      const { confirmationToken, error } = await stripe.createConfirmationToken({ elements, params: { return_url: window.location.origin + window.location.pathname } });
      if (!confirmationToken) throw new Error(error?.message ?? '');
      return confirmationToken.id;
    },
    remove() {
      stopWatching();
      payment.destroy();
    },
  };
}

/** With `email`, the buyer can be told of a refund even if a restore loses the account. */
export async function mountCard(key: string, target: HTMLElement, email?: string): Promise<CardForm> {
  const stripe = await connect(key);
  // As the page is lit, which may change while somebody types.
  const style = () => {
    const { color, fontFamily } = getComputedStyle(target);
    return { style: { base: { color, fontFamily, fontSize: '16px' } } };
  };
  const card = stripe.elements().create('card', style());
  card.mount(target);
  const stopWatching = watchTheme(() => card.update(style()));
  return {
    async tokenize() {
      const { paymentMethod, error } = await stripe.createPaymentMethod({ type: 'card', card, billing_details: { email } });
      if (!paymentMethod) throw new Error(error?.message ?? '');
      return paymentMethod.id;
    },
    remove() {
      stopWatching();
      card.destroy();
    },
  };
}
