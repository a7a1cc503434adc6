// Runs the stand-in for Stripe for bench/on_sale: serveStandIn.ts FOLDER live|test WEBHOOK_URL...
// It writes its certificate to the folder, and then stand-in.json with what a shop needs to use it.
import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { StripeStandIn } from '../stripe/standIn.ts';
import { webhook_secret } from '../stripe/webhooks.ts';
import { selfSigned } from './shop.ts';

const [folder = '.', mode, ...urls] = process.argv.slice(2);
const { url, secretKey, publishableKey, webhooks, ledger } = await StripeStandIn.start({ tls: selfSigned(folder), testMode: mode === 'test' });
webhooks.urls = urls;
// The events that docs/reference/payments.md tells an operator to choose.
const chosen = /^(payment_intent\.(succeeded|payment_failed|canceled)$|refund\.|charge\.dispute\.)/;
ledger.onEvent = (event) => void (chosen.test(event.type) && webhooks.deliver(event));
const partial = join(folder, 'stand-in.tmp');
writeFileSync(partial, JSON.stringify({ url, secretKey, publishableKey, webhookSecret: webhook_secret }));
renameSync(partial, join(folder, 'stand-in.json'));
