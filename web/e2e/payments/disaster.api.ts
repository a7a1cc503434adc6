// The runbook's drill with money: every disk of a cluster is lost during a sale.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import type { Order } from '../../src/lib/schema';
import { repository, shopBinary } from '../support/node';
import { expectBooksAgree, with_payouts } from './parties';
import { onboardedSeller, openShop } from './scene';
import type { Caller } from './shop';

interface Pass {
  id: string;
  code: string;
}

interface Booking {
  buyer: Caller;
  orderId: string;
  pass?: Pass;
}

async function openBucket(): Promise<{ url: string; keys: NodeJS.ProcessEnv }> {
  const server = spawn('python3', ['-B', join(repository, 'tests/archive/seaweed.py')], { stdio: ['pipe', 'pipe', 'inherit'] });
  onTestFinished(async () => {
    server.stdin.end();
    await once(server, 'exit');
  });
  return JSON.parse(String(await once(server.stdout, 'data'))) as { url: string; keys: NodeJS.ProcessEnv };
}

test.skipIf(!existsSync(join(repository, 'build/seaweedfs/bin/weed')))('everyone who paid has a valid ticket or a refund, and nobody enters twice', { timeout: 300_000 }, async () => {
  const { url, keys } = await openBucket();
  const secrets = { ...keys, USHER_DATA_KEY: 'the data key of the disaster drill' };
  const usher = async (...args: string[]) => (await promisify(execFile)(shopBinary(), args, { env: secrets })).stdout;
  const shop = await openShop({ nodes: 3, secrets, settings: { ...with_payouts, 'archive.url': url, 'cluster.election': '1s', 'cluster.leader_wait': '10s' } });
  const { ledger } = shop.stripe;
  const { seller } = await onboardedSeller(shop);
  // A restore writes a record only in a shop that has reconciled, and each node must get the same one.
  expect((await shop.reconcile()).exitCode).toBe(0);
  const [capacity, buyers] = [400, await Promise.all(Array.from({ length: 4 }, () => shop.person()))];
  const show = await seller.ok('POST', '/api/shows', { title: 'Gala', venue: 'Hall', startsAt: '2047-06-14T19:30', timeZone: 'UTC', categories: [{ name: 'Floor', price: 20, capacity }] });
  await seller.ok('POST', `/api/shows/${show.id}/publish`);

  const bookings: Booking[] = [];
  const passesOf = ({ buyer, orderId }: Booking) => buyer.ok<Pass[]>('GET', `/api/orders/${orderId}/tickets`);
  const scan = (pass?: Pass) => seller.call('POST', '/api/check-ins', { code: pass?.code, late: true });
  const book = async (buyer: Caller) => {
    const { id } = await buyer.ok('POST', '/api/orders', { showId: show.id, items: [{ category: 'Floor', quantity: 1 }] });
    const booking: Booking = { buyer, orderId: id };
    bookings.push(booking);
    await buyer.ok('POST', '/api/payments', { orderId: id, paymentMethod: 'pm_card_visa' });
    booking.pass = (await passesOf(booking))[0];
    return booking;
  };
  const admitted = await Promise.all(buyers.map(book));
  for (const { pass } of admitted) expect((await scan(pass)).status).toBe(201);
  const admittedAt = Date.now();
  await book(buyers[0] as Caller);
  await expect.poll(async () => Date.parse((await usher('archive', 'check', url)).split('until ').at(-1)?.trim() ?? '')).toBeGreaterThan(admittedAt);

  // The last purchases of this sale are not archived.
  const sale = Promise.allSettled(
    buyers.map(async (buyer) => {
      for (;;) await book(buyer);
    }),
  );
  await expect.poll(() => bookings.length, { interval: 10 }).toBeGreaterThan(40);
  await Promise.all(shop.nodes.map((node) => node.kill()));
  await sale;
  for (const { data } of shop.nodes) {
    rmSync(data, { recursive: true });
    await usher('restore', '--from', url, data);
  }
  await shop.restart();
  await shop.reconcile('--original-stopped');

  const statusOf = async ({ buyer, orderId }: Booking) => (await buyer.call<Order>('GET', `/api/orders/${orderId}`)).body.status;
  const isPaid = async (booking: Booking) => (await statusOf(booking)) === 'complete';
  for (const booking of bookings) await expect.poll(() => statusOf(booking)).not.toBe('awaiting:payment');
  for (const booking of bookings) await expect.poll(async () => ledger.spentOn(booking.orderId) - ((await isPaid(booking)) ? 2000 : 0)).toBe(0);
  for (const { pass } of admitted) expect((await scan(pass)).code).toBe('already_admitted');

  // The places of lost orders are sold again. Only the codes of orders that stand admit.
  for (let count = 0; count < 10; ++count) await book(buyers[0] as Caller);
  const entered = admitted.map(({ pass }) => pass?.id);
  for (const booking of bookings.filter((each) => !admitted.includes(each))) {
    if (await isPaid(booking)) {
      const [pass] = await passesOf(booking);
      expect((await scan(pass)).status).toBe(201);
      entered.push(pass?.id);
    }
    if (booking.pass) expect((await scan(booking.pass)).status).toBeGreaterThanOrEqual(400);
  }
  expect(new Set(entered).size).toBe(entered.length);
  expect(ledger.kept()).toBe(2000 * entered.length);
  await expectBooksAgree(shop);
});
