// Sends events as Stripe does, signed by the official client.
import { setTimeout as sleep } from 'node:timers/promises';
import Stripe from 'stripe';
import type { WebhookEvent } from './objects.ts';

export const webhook_secret = 'whsec_of_the_stand_in';
const retry_ms = 500;

export interface Signing {
  secret?: string;
  timestamp?: number; // seconds
}

export async function sendWebhook(url: string, event: WebhookEvent | string, signing: Signing = {}): Promise<{ status: number; text: string }> {
  const payload = typeof event === 'string' ? event : JSON.stringify(event, null, 2);
  const signature = Stripe.webhooks.generateTestHeaderString({ payload, secret: webhook_secret, ...signing });
  const headers = { 'Content-Type': 'application/json; charset=utf-8', 'Stripe-Signature': signature };
  const response = await fetch(url, { method: 'POST', body: payload, headers, redirect: 'manual' });
  return { status: response.status, text: await response.text() };
}

/** Delivers each event to `urls` in turn until one answers 2xx. Without URLs, events are dropped. */
export class WebhookSender {
  urls: string[] = [];
  pending = 0;
  private turn = 0;

  async deliver(event: WebhookEvent): Promise<void> {
    ++this.pending;
    for (let url; (url = this.urls[this.turn++ % this.urls.length]); await sleep(retry_ms)) {
      const answer = await sendWebhook(url, event).catch(() => null); // the node may be down
      if (answer && answer.status < 300) break;
    }
    --this.pending;
  }
}
