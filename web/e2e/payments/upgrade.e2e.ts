// What Stripe reported while the cluster was still at the version of release 0.3.0.
import { expect, test } from 'vitest';
import { addressOf, openInbox } from './inbox';
import { payoutSettings } from './parties';
import { onboardedSeller, openShop, Purchase } from './scene';

test('a seller who is told of an old reversal also hears that its dispute was won on appeal', async () => {
  const { inbox, mail } = await openInbox();
  const shop = await openShop({ nodes: 3, settings: { ...payoutSettings('direct'), ...mail, 'cluster.version_max': 12 } });
  const { ledger } = shop.stripe;
  const { seller, account } = await onboardedSeller(shop);
  const address = await addressOf({ caller: seller });
  const { id, intent, sale } = await Purchase.paid(shop, { seller });
  const dispute = ledger.openDispute(intent);
  ledger.closeDispute(dispute, 'lost');
  await expect.poll(() => account.balance).toBe(0);
  await expect.poll(sale).toMatchObject({ disputes: [{ status: 'lost' }], payout: { debt: 0 } });
  ledger.appealDispute(dispute);
  ledger.closeDispute(dispute, 'won');
  await expect.poll(sale).toMatchObject({ disputes: [{ status: 'won' }] });

  await shop.restart({ settings: { 'cluster.version_max': 0 } });
  await expect.poll(async () => (await shop.operator.call('GET', '/api/admin/ledger')).body).toMatchObject({ hasUnopenedBooks: false });
  for (const subject of [/^Payout taken back/, /^Dispute closed/]) expect((await inbox.take(address, subject)).text).toContain(`The order is ${id}`);
});
