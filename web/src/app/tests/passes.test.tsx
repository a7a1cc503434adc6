// What a holder sees and can do with a ticket.
import { screen } from '@testing-library/react';
import { beforeEach, expect, test } from 'vitest';
import type { Pass } from '@/lib/schema';
import { FakeServer, newId, saleOf } from '@/testing/fakeServer';
import { openPage } from '@/testing/openPage';
import { answer, occasion, passOf } from '@/testing/shows';

let server: FakeServer;
beforeEach(() => {
  server = new FakeServer();
  server.user = { id: 'ada', email: 'ada@example.com' };
});

const button = (name: string | RegExp) => screen.findByRole('button', { name });

function holds(...passes: Pass[]): void {
  answer(server, 'GET /api/wallet/received', passes);
  answer(server, 'GET /api/wallet/bought', []);
}

test('a pass has the date, the place, the door time and the private reference', async () => {
  holds(passOf());
  openPage('/wallet', server);
  await screen.findByText('Door reference: ABCD-2345');
  for (const fact of [/^Fri, Jun 14, 2047/, 'Town Hall', '1 Main Street', 'Doors: 6:45 PM']) screen.getByText(fact);
  expect(screen.queryByRole('button', { name: 'Give back' })).not.toBeInTheDocument();
});

test('a free ticket is given back alone, and once although the response is lost', async () => {
  const pass = passOf({ price: 0 });
  const route = `POST /api/orders/${pass.orderId}/refunds`;
  holds(pass);
  server.routes.set(route, () => (holds({ ...pass, status: 'void', code: undefined }), { status: 201, body: {} }));
  server.failNext(route, 'lost');
  const { user } = openPage('/wallet', server);
  await user.click(await button('Give back'));
  await user.click(await button('Give the ticket back'));
  await screen.findByText('No longer valid');
  const [first, second] = server.requests(route);
  expect(first?.body).toEqual({ ticketIds: [pass.id] });
  expect(second?.headers.get('Idempotency-Key')).toBe(first?.headers.get('Idempotency-Key'));
});

test('the order says that its ticket was given back', async () => {
  const ticket = server.addTicket({ price: 0 });
  const tickets = [{ id: ticket.id, section: null, row: null, seat: null, price: 0, status: 'relisted' as const }];
  const order = server.addOrder(ticket, { status: 'complete', showId: newId(), tickets, total: 0, refundStatus: 'succeeded', ticketStatus: 'relisted' });
  server.settle(order, 'complete', 'refund_changed');
  const refund = { id: newId(), status: 'succeeded', amount: 0, source: 'holder', createdAt: '2026-06-01T12:00:00.000Z' };
  answer(server, `GET /api/orders/${order.id}/payment`, { ...saleOf(order), refunds: [refund] });
  const { unmount } = openPage(`/orders/${order.id}`, server);
  await screen.findByText(/given back by its holder/);
  await screen.findByText('What happened');
  screen.getByText('Returned');
  expect(screen.getByRole('main')).not.toHaveTextContent('Refund');
  unmount();
  openPage('/orders', server);
  await screen.findByText('Returned, with nothing to refund');
});

test('a pending withdrawal is explained, and only the seller is said to end the hold', async () => {
  const buyers = newId();
  const pass = passOf({ id: server.addTicket({ orderId: buyers }).id, status: 'on_resale' });
  holds(pass);
  server.routes.set(`DELETE /api/tickets/${pass.id}/resale`, () => (holds({ ...pass, withdrawalPending: true }), { status: 202, body: {} }));
  const { user } = openPage('/wallet', server);
  await user.click(await button('Stop reselling'));
  await screen.findByText(/The resale stops when the reservation ends/);
  expect(screen.queryByText(/The code works/)).not.toBeInTheDocument();
  expect(screen.getByText(/The seller can end the reservation/)).toBeInTheDocument();
  expect(screen.queryByRole('button', { name: /reservation/ })).not.toBeInTheDocument();
});

test.each(['/wallet', '/my-tickets'])('%s: a ticket for an unconfirmed address says how to get its code', async (path) => {
  holds(passOf({ status: 'unconfirmed', code: undefined, reference: undefined }));
  openPage(path, server);
  await screen.findByText(/once you have confirmed your e-mail address/);
  expect(screen.getByRole('link', { name: 'Get a new confirmation link' })).toHaveAttribute('href', '/account');
  expect(screen.queryByRole('button', { name: 'Give away' })).not.toBeInTheDocument();
});

test('a pass says that a buyer holds its resale, and offers only to stop reselling', async () => {
  holds(passOf({ status: 'on_resale', beingResold: true }));
  openPage('/wallet', server);
  await screen.findByText(/A buyer has reserved it. Until the reservation ends, the code does not admit/);
  expect(screen.queryByText(/The code works/)).not.toBeInTheDocument();
  await button('Stop reselling');
  expect(screen.queryByRole('button', { name: /Give away|Replace ticket code/ })).not.toBeInTheDocument();
});

test('a ticket whose refund is under way does not claim to admit, and cannot change hands', async () => {
  holds(passOf({ beingRefunded: true }));
  openPage('/wallet', server);
  await screen.findByText(/^A refund of this ticket is under way/);
  expect(screen.getByRole('main')).not.toHaveTextContent(/Admits one person|Give away|Resell/);
});

test('a ticket whose payment is disputed admits, but cannot be resold', async () => {
  holds(passOf({ disputed: true }));
  openPage('/wallet', server);
  await screen.findByText(/^Its payment is disputed/);
  screen.getByText(/^Admits one person/);
  expect(screen.queryByRole('button', { name: 'Resell' })).not.toBeInTheDocument();
});

test('a voided ticket says why', async () => {
  holds(passOf({ status: 'void', code: undefined, voidReason: 'Bought by a bot' }));
  openPage('/wallet', server);
  expect((await screen.findByText('Bought by a bot')).parentElement).toHaveTextContent('Voided without a refund');
});

test('the wallet has the next show first and past shows last, and a pass leads with its date and seat', async () => {
  const at = (title: string, day: string) =>
    passOf({ title, section: 'Stalls', row: 'B', seat: '7', show: { ...occasion, startsAt: `${day}T19:30`, startsAtUtc: `${day}T14:00:00Z`, endsAtUtc: `${day}T17:00:00Z` } });
  holds(at('Past', '2001-01-01'), passOf({ title: 'Undated', show: undefined, when: undefined }), at('Later', '2047-06-15'), at('Next', '2047-06-14'));
  openPage('/wallet', server);
  const codes = await screen.findAllByRole('img', { name: /^QR code/ });
  expect(codes.map((code) => code.getAttribute('aria-label'))).toEqual(['Next', 'Later', 'Undated', 'Past'].map((title) => `QR code for ${title}`));
  expect(codes[0]?.previousElementSibling).toHaveTextContent('Fri, Jun 14, 2047, 7:30 PM (Kolkata time)NextStalls, row B, seat 7');
});
