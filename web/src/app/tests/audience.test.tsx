// Helping an order's buyer, and writing to a show's holders.
import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import type { Order, Role, Sale } from '@/lib/schema';
import { addCounterSale, bodiesOf, refuseNext, seatId, venueFor } from '@/testing/office';
import { foundOf, serveOrder } from '@/testing/orders';
import { answer } from '@/testing/shows';

const button = (name: string | RegExp) => screen.findByRole('button', { name });
const actions = () => screen.getAllByRole('button', { name: /…$/ }).map(({ textContent }) => textContent);

async function openOrder(role: Role, over: Partial<Sale> = {}, tickets?: Order['tickets']) {
  const venue = venueFor(role);
  const sale = addCounterSale(venue, { contact: { name: '<b>Kim</b>', email: 'kim@example.com' }, ...over });
  const { orderId } = sale;
  const { user } = venue.open(serveOrder(venue.server, sale, { order: foundOf(sale, { tickets }), sellerId: venue.theatre.id }));
  await screen.findByRole('region', { name: 'Money' });
  return { ...venue, user, sale, path: `/api/orders/${orderId}` };
}

test('the box office refunds its own sale at the counter, and corrects its contact', async () => {
  const { server, user, sale, path } = await openOrder('box_office', { taxRate: 7, tax: 1.44 });
  await button('Move to other seats…');
  expect(actions()).toEqual(['Move to other seats…', 'Exchange for other tickets…', 'Refund…', 'Refund an amount…', 'Correct the contact…', 'Erase the contact…', 'Send the tickets again…']);
  expect(screen.getByRole('main')).toHaveTextContent(/Box officeCashIncluded tax \(7%\)\$1\.44.*Name<b>Kim<\/b>/);
  await user.click(await button('Refund…'));
  await screen.findByText(/^Pay the money back at the counter/);

  answer(server, `PUT ${path}/contact`, {});
  await user.click(await button('Correct the contact…'));
  await user.type(screen.getByLabelText('Postal address'), '1 High St{Enter}Leeds');
  await user.click(await button('Save the contact'));
  await expect.poll(() => bodiesOf(server, `PUT ${path}`)).toEqual([{ name: '<b>Kim</b>', email: 'kim@example.com', address: '1 High St\nLeeds', taxId: '' }]);

  server.routes.set(`DELETE ${path}/contact`, () => ({ status: 200, body: Object.assign(sale, { contact: undefined }) }));
  for (const name of ['Erase the contact…', 'Erase the contact', 'Yes, erase']) await user.click(await button(name));
  await screen.findByText('No name');
  expect(screen.queryByRole('button', { name: 'Send the tickets again…' })).toBeNull();
});

test.each([
  ['is reserved', { payLater: { byStaff: true, reference: 'RF1', receipts: [], received: 0, due: 22 } }, 'Postal address'],
  ['was paid online', {}, 'New e-mail address'],
] as [string, Partial<Sale>, string][])('a guest’s order that %s has one way to correct the contact', async (_, over, field) => {
  const { user } = await openOrder('box_office', { guest: true, boxOffice: undefined, ...over });
  const buttons = screen.getAllByRole('button', { name: 'Correct the contact…' });
  expect(buttons).toHaveLength(1);
  await user.click(await button('Correct the contact…'));
  screen.getByLabelText(field);
});

test.each([
  [['void', 'valid'], true],
  [['void', 'void'], false],
  [['relisted', 'resold'], false],
] as const)('only an order with a valid ticket offers to send its tickets again: %j', async (statuses, isOffered) => {
  const items = statuses.map((status, seat) => ({ ticketId: seatId(seat), title: 'Gala', price: 11, status }));
  await openOrder('box_office', { items });
  await screen.findByText('No mail has been sent.');
  expect(screen.queryByRole('button', { name: 'Send the tickets again…' }) !== null).toBe(isOffered);
});

test('a season that cannot go back says why before it offers the return', async () => {
  const { server, user, path } = await openOrder('box_office', { season: { id: 'autumn', name: 'Autumn', total: 22, orderIds: [] } });
  answer(server, `POST ${path}/returns/quotes`, { errors: [{ message: 'A ticket was used' }] }, 409);
  await user.click(await button('Return the season…'));
  await screen.findByText('A ticket was used');
  expect(screen.queryByRole('button', { name: 'Take the season back' })).toBeNull();
});

test('an order’s mail includes that of the basket which paid it', async () => {
  const venue = venueFor('box_office');
  const basketId = addCounterSale(venue, { items: [], basket: { excess: 0, parts: [] } }).orderId;
  const sale = addCounterSale(venue, { basketId });
  const page = serveOrder(venue.server, sale);
  const sent = (kind: string, day: number) => ({ mail: [{ id: kind, kind, queuedAt: `2026-06-0${day}T12:00:00.000Z`, outcome: 'sent' }] });
  answer(venue.server, `GET /api/orders/${basketId}/mail`, sent('basket_confirmation', 1));
  answer(venue.server, `GET /api/orders/${sale.orderId}/mail`, sent('tickets_redirected', 2));
  venue.open(page);
  const list = await screen.findByRole('list', { name: 'Mail about this order' });
  await expect.poll(() => list.textContent).toMatch(/Notice to the former address · Sent.*Tickets · Sent/);
});

test('the box office can move an online buyer, but cannot refund or print the order', async () => {
  const { server, user, path } = await openOrder('box_office', { boxOffice: undefined });
  await user.click(await button('Move to other seats…'));
  expect([actions(), screen.queryByRole('link', { name: 'Print tickets' })]).toEqual([['Move to other seats…', 'Exchange for other tickets…', 'Send the tickets again…'], null]);
  expect(await button('Move the buyer')).toBeDisabled();
  await user.click(screen.getByText('Choose from a list of seats'));
  await user.click(await screen.findByRole('checkbox', { name: /seat 4: Stalls/ }));
  await user.click(screen.getByRole('checkbox', { name: /seat 3: Stalls/ })); // one more than the order has
  answer(server, `POST ${path}/move`, {});
  await user.click(await button('Move the buyer'));
  await screen.findByText(/^The buyer has been moved/);
  expect(bodiesOf(server, `POST ${path}/move`)).toEqual([{ moves: [{ from: seatId(0), to: seatId(3) }] }]);
});

test('printed tickets have to be printed again only after one e-mail address has replaced another', async () => {
  const { server, user, sale, path } = await openOrder('box_office');
  answer(server, `PUT ${path}/contact`, {});
  const correct = async (email: string) => {
    await user.click(await button('Correct the contact…'));
    await user.clear(screen.getByLabelText('E-mail'));
    await user.paste(email);
    answer(server, `GET ${path}/payment`, { ...sale, contact: { email } });
    await user.click(await button('Save the contact'));
    await expect.poll(() => screen.queryByLabelText('E-mail')).toBeNull();
  };
  for (const email of ['Kim@example.com', '', 'kim@example.com']) await correct(email);
  expect(screen.queryByText(/Print them again/)).toBeNull();
  await correct('kim@example.org');
  screen.getByRole('link', { name: 'Print tickets' });
  expect(screen.getByRole('region', { name: 'Buyer' })).toHaveTextContent('the printed tickets are no longer valid. Print them again.');
});

test('an order names its seats from its tickets, and from the plan if they lack one', async () => {
  const item = { price: 22, status: 'valid' } as const;
  const items = [seatId(0), seatId(2), seatId(9)].map((ticketId) => ({ ...item, ticketId, title: 'As the server says' }));
  const tickets = [{ ...item, id: seatId(0), section: null, row: '18', seat: '18-1' }, { ...item, id: seatId(9), section: null, row: null, seat: null }];
  const { show, user } = await openOrder('owner', { items }, tickets);
  await user.click(await button('Refund…'));
  const titles = () => screen.getAllByRole('checkbox', { name: /No\./ }).map((box) => box.parentElement?.textContent.split(' · ')[0]);
  await expect.poll(titles).toEqual([`${show.title} (Row 18, seat 18-1)`, `${show.title} (Floor, row A, seat 3)`, 'As the server says']);
});

test('a message is sent only as it was previewed, and after a question', async () => {
  const { server, show, open } = venueFor('editor');
  const path = `/api/shows/${show.id}/messages`;
  const posts = () => server.seen.filter((request) => request.method === 'POST' && request.path === path).map(({ body }) => body);
  answer(server, `GET ${path}`, { left: 2, maxPerDay: 2, maxPerShow: 10, messages: [] });
  answer(server, `POST ${path}/preview`, { subject: 'Gala: Cast', text: 'Hello', recipients: 12, unreachable: 1 });
  answer(server, `POST ${path}`, {}, 201);
  const { user } = open(`/audience?show=${show.id}`);
  await user.type(await screen.findByLabelText('Subject'), 'Cast');
  refuseNext(server, `POST ${path}/preview`, { code: 'invalid_message', field: 'text', message: 'The text is required' });
  await user.click(await button('Preview the message'));
  await expect.poll(() => screen.getByLabelText('Message')).toHaveAccessibleDescription(/The text is required/);
  await user.type(screen.getByLabelText('Message'), 'New');
  await user.click(await button('Preview the message'));
  await screen.findByText('1 holder has no e-mail address.');
  await user.type(screen.getByLabelText('Message'), ' lead');
  expect(screen.queryByRole('button', { name: 'Send the message' })).toBeNull();

  await user.click(await button('Preview the message'));
  await user.click(await button('Send the message'));
  await screen.findByText('Send this message to 12 holders?');
  expect(posts()).toEqual([]);
  await user.click(await button('Yes, send it'));
  await screen.findByText('The message is on its way.');
  expect(posts()).toEqual([{ subject: 'Cast', text: 'New lead' }]);
});
