// The price parts, the billing address and the invoices of a buyer's order.
import { screen, waitFor } from '@testing-library/react';
import { beforeEach, expect, test } from 'vitest';
import type { Order, Sale } from '@/lib/schema';
import { FakeServer, newId, saleOf } from '@/testing/fakeServer';
import { openPage } from '@/testing/openPage';
import { answer, passOf } from '@/testing/shows';

let server: FakeServer;
beforeEach(() => {
  server = new FakeServer();
  server.user = { id: 'ada', email: 'ada@example.com' };
});

const button = (name: string | RegExp) => screen.findByRole('button', { name });
const seat = (label: string) => ({ id: newId(), section: null, row: 'A', seat: label, price: 21.4, status: 'valid' as const });
const commands = () => server.seen.filter(({ method }) => method !== 'GET').map(({ path }) => path.split('/').at(-1));

function taxedOrder(over: Partial<Order> = {}): Order {
  const order = server.addOrder(server.addTicket(), { showId: newId(), tickets: [seat('1')], total: 21.4, taxRate: 7, tax: 1.4, ...over });
  server.routes.set(`PUT /api/orders/${order.id}/contact`, ({ body }) => {
    const sale = saleOf(order, { contact: body as Sale['contact'] });
    server.settle(order, 'created', 'contact_set');
    answer(server, `GET /api/orders/${order.id}/payment`, sale);
    return { status: 200, body: sale };
  });
  return order;
}

test('the order names the parts of its total', async () => {
  openPage(`/orders/${taxedOrder({ code: 'FRIENDS', discount: 5, bookingFee: 1.5 }).id}`, server);
  expect((await screen.findByText('Included 7% VAT')).parentElement).toHaveTextContent('$1.40');
  expect(screen.getByText('Included booking fee').parentElement).toHaveTextContent('$1.50');
  expect(screen.getByText(/Saved with code .FRIENDS/).parentElement).toHaveTextContent('$5.00');
});

test('paying saves a typed address first, and a refused address stops the payment', async () => {
  const order = taxedOrder();
  server.failNext('PUT /api/orders', { status: 400, body: { errors: [{ code: 'invalid_contact', message: 'The address is too long', field: 'address' }] } });
  const { user } = openPage(`/orders/${order.id}`, server);
  const summary = await screen.findByText('Billing address (optional)');
  await user.click(summary);
  await user.type(screen.getByLabelText('Name or company'), 'Acme');
  await user.type(screen.getByLabelText('Address'), 'Pier 1');
  await user.click(summary);
  await user.click(await button('Pay $21.40'));
  await waitFor(() => expect(screen.getByLabelText('Address')).toHaveAccessibleDescription('The address is too long'));
  expect(screen.getByLabelText('Address')).toBeVisible();
  expect(commands()).toEqual(['contact']);
  await user.click(await button('Pay $21.40'));
  await screen.findByText('The ticket is yours');
  expect(commands()).toEqual(['contact', 'contact', 'payments']);
  expect(server.requests('PUT')[1]?.body).toEqual({ name: 'Acme', address: 'Pier 1', taxId: '' });
});

test('a saved address is there after a reload, and is not sent again', async () => {
  const order = taxedOrder();
  const { user, unmount } = openPage(`/orders/${order.id}`, server);
  await user.click(await screen.findByText('Billing address (optional)'));
  await user.type(screen.getByLabelText('Tax number'), 'DE1{Enter}');
  await screen.findByText('Saved.');
  unmount();
  openPage(`/orders/${order.id}`, server);
  expect(await screen.findByDisplayValue('DE1')).toBeVisible();
  await user.click(await button('Pay $21.40'));
  await screen.findByText('The ticket is yours');
  expect(commands()).toEqual(['contact', 'payments']);
});

test('an invoice and a credit note appear once they are issued', async () => {
  const order = taxedOrder({ status: 'complete' });
  const route = `GET /api/orders/${order.id}/payment`;
  answer(server, route, saleOf(order, { invoicePending: true }));
  openPage(`/orders/${order.id}`, server);
  await screen.findByText('A document is being issued.');
  const invoice = { number: 'T-1', kind: 'invoice' as const, orderId: order.id, issuedAt: '', buyerName: '', test: false, taxRate: 7, net: 20, tax: 1.4, total: 21.4, url: '/first' };
  answer(server, route, saleOf(order, { invoices: [invoice, { ...invoice, number: 'T-2', kind: 'credit_note', url: '/second' }] }));
  expect(await screen.findByRole('link', { name: 'Invoice T-1 (PDF)' })).toHaveAttribute('href', '/first');
  expect(screen.getByRole('link', { name: 'Credit note T-2 (PDF)' })).toHaveAttribute('href', '/second');
  expect(screen.queryByText('A document is being issued.')).not.toBeInTheDocument();
});

test('a buyer who was moved sees and keeps only the new seat on returning to the page', async () => {
  const order = taxedOrder({ status: 'complete' });
  const give = (label: string) => {
    order.tickets = [seat(label)];
    answer(server, `GET /api/orders/${order.id}/tickets`, [passOf({ orderId: order.id, row: 'A', seat: label, code: `U1SEAT${label}` })]);
  };
  give('1');
  openPage(`/orders/${order.id}`, server);
  await waitFor(() => expect(localStorage.getItem('usher:passes')).toContain('U1SEAT1'));
  give('7');
  server.settle(order, 'complete', 'seats_moved');
  window.dispatchEvent(new Event('visibilitychange'));
  await screen.findByText('Seats changed');
  await waitFor(() => expect(screen.queryByText(/Seat 1/i)).not.toBeInTheDocument());
  expect(localStorage.getItem('usher:passes')).toContain('U1SEAT7');
  expect(localStorage.getItem('usher:passes')).not.toContain('U1SEAT1');
});
