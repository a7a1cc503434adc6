// Selling at the counter, the cash report, and money to pay back.
import { screen, within } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { startLanguage } from '@/lib/language';
import { addCounterSale, bodiesOf, invoiceOf, refuseNext, seatId, type Venue, venueFor } from '@/testing/office';
import { answer } from '@/testing/shows';

const sales = 'POST /api/box-office/sales';
const button = (name: string) => screen.findByRole('button', { name });

function counter(timeZone = 'UTC'): Venue {
  const venue = venueFor('box_office');
  answer(venue.server, 'GET /api/seller/invoice-details', { name: '', address: '', taxId: '', prefix: '', note: '', timeZone: '', ...(timeZone && { effectiveTimeZone: timeZone }) });
  answer(venue.server, 'GET /api/box-office/report', { timeZone: timeZone || 'UTC', live: [], test: [] });
  answer(venue.server, 'GET /api/box-office/owed', []);
  return venue;
}

test('a held seat and a hidden category are sold once, although the first answer is lost', async () => {
  const venue = counter();
  const { server, show, open } = venue;
  const invoice = invoiceOf();
  const sale = addCounterSale(venue, { total: 29, invoices: [invoice] });
  answer(server, sales, { ...sale, invoices: [], invoicePending: true }, 201);
  const { user } = open(`/box-office?show=${show.id}`);
  await user.click(await button('One more: Press'));
  await user.click(await screen.findByText('Choose from a list of seats'));
  await user.click(await screen.findByRole('checkbox', { name: /seat 1: taken/ }));
  await user.click(await screen.findByRole('checkbox', { name: /seat 2: house seat/ }));
  server.failNext(sales, 'lost');
  await user.click(await button('Sell 2 tickets for $29.00'));

  await screen.findByText('Sold. Collect $29.00 in cash.');
  expect(bodiesOf(server, sales)[1]).toMatchObject({ payment: 'cash', items: [{ category: 'Stalls', ticketIds: [seatId(1)] }, { category: 'Press', quantity: 1 }] });
  const [first, second] = server.requests(sales).map(({ headers }) => headers.get('Idempotency-Key'));
  expect([typeof first, second]).toEqual(['string', first]);
  expect(screen.getByRole('link', { name: 'Print tickets' })).toHaveAttribute('href', `/api/orders/${sale.orderId}/tickets.pdf`);
  expect(await screen.findByRole('link', { name: 'Invoice T-1' })).toHaveAttribute('href', invoice.url);
  await user.click(await button('Next customer'));
  expect(await button('Choose tickets')).toBeDisabled();
});

test('a code has to be applied, changes the total, and is not spent on a complimentary ticket', async () => {
  const venue = counter();
  const { server, show, open } = venue;
  answer(server, `POST /api/shows/${show.id}/code`, { ...show, categories: [{ ...show.categories[0], codePrice: 12 }] });
  answer(server, sales, addCounterSale(venue, { total: 0, boxOffice: 'complimentary' }), 201);
  const { user } = open(`/box-office?show=${show.id}`);
  await user.click(await button('One more: Stalls'));
  const code = screen.getByLabelText('Promo code (optional)');
  await user.type(code, 'HALF');
  await user.click(await button('Sell 1 ticket for $22.00'));
  await expect.poll(() => code).toHaveAccessibleDescription('Apply the code, or clear this field.');
  await user.click(await button('Apply'));
  refuseNext(server, sales, { code: 'code_used_up', message: 'The code is used up' });
  await user.click(await button('Sell 1 ticket for $12.00'));
  await expect.poll(() => code).toHaveAccessibleDescription('The code is used up');

  await user.click(screen.getByRole('radio', { name: 'Complimentary' }));
  await user.click(await button('Issue 1 complimentary ticket'));
  await screen.findByText('The tickets are issued. There is nothing to collect.');
  expect(bodiesOf(server, sales).map((body) => (body as { code?: string }).code)).toEqual(['HALF', undefined]);
});

test('a refused address opens its field, which keeps the text', async () => {
  const { server, show, open } = counter();
  const { user } = open(`/box-office?show=${show.id}`);
  await user.click(await button('One more: Stalls'));
  await user.type(screen.getByLabelText('E-mail'), 'kim@{Enter}');
  expect(server.requests(sales)).toEqual([]);
  refuseNext(server, sales, { code: 'invalid_order', field: 'email', message: 'The e-mail address is not valid' });
  await user.click(await button('Sell 1 ticket for $22.00'));
  expect(await screen.findByText('The e-mail address is not valid')).toBeVisible();
  expect(screen.getByLabelText('E-mail')).toHaveValue('kim@');
});

test('the cash report says how much of the sales and refunds was for gift cards', async () => {
  const { server, open } = counter();
  const line = { day: '2026-06-01', memberId: 'ada', memberEmail: '', payment: 'cash', orders: 1, tickets: 1, refundedTickets: 0, sales: 72, refunds: 10, giftCardSales: 50, giftCardRefunds: 10, net: 62 };
  answer(server, 'GET /api/box-office/report', { timeZone: 'UTC', live: [line], test: [] });
  open('/box-office');
  const report = await screen.findByRole('region', { name: 'Cash report: Real money' });
  expect(report).toHaveTextContent(/SalesRefundsGift cards in salesGift cards in refunds.*\$72\.00\$10\.00\$50\.00\$10\.00$/);
});

test('test sales are reported apart, and a payout is recorded only after a question', async () => {
  const venue = counter();
  const { server, open } = venue;
  const line = { day: '2026-06-01', memberId: 'ada', memberEmail: 'ada@example.com', payment: 'cash', orders: 2, tickets: 3, refundedTickets: 1, sales: 66, refunds: 22, net: 44 };
  answer(server, 'GET /api/box-office/report', { timeZone: 'UTC', live: [], test: [line] });
  const sale = addCounterSale(venue, { owed: 22, items: [{ ticketId: seatId(0), title: 'Gala', price: 22, status: 'void' }] });
  const refunds = `POST /api/orders/${sale.orderId}/refunds`;
  answer(server, 'GET /api/box-office/owed', [sale]);
  answer(server, refunds, { status: 'succeeded' }, 201);
  const { user } = open('/box-office');
  const report = await screen.findByRole('region', { name: 'Cash report: Test sales (no real money)' });
  expect(within(report).getAllByRole('cell').map(({ textContent }) => textContent)).toEqual(['$44.00', 'Cash', 'ada@example.com', '2', '3', '1', '$66.00', '$22.00']);

  await user.click(await button('Record as paid back'));
  expect(server.requests(refunds)).toEqual([]);
  answer(server, 'GET /api/box-office/owed', []);
  await user.click(await button('Yes, it is paid back'));
  await screen.findByText(/^Nobody is owed money/);
  expect(server.requests(refunds)).toHaveLength(1);
});

test.each([
  ['Pacific/Kiritimati', '2047-06-15'],
  ['Pacific/Pago_Pago', '2047-06-13'],
  ['', '2047-06-14'],
])('the cash report names no zone, and starts with today in the seller’s zone “%s”', async (zone, today) => {
  vi.useFakeTimers({ toFake: ['Date'], now: new Date('2047-06-14T10:30Z') });
  const { server, open } = counter(zone);
  const asked: string[] = [];
  server.routes.set('GET /api/box-office/report', ({ query }) => {
    asked.push(query.toString());
    return { status: 200, body: { timeZone: zone || 'UTC', live: [], test: [] } };
  });
  open('/box-office');
  await screen.findByText(`Days are in the time zone ${zone || 'UTC'}.`);
  expect(asked).toEqual([`from=${today}&to=${today}`]);
});

test('a sale names its seats from the plan, in the reader’s language', async () => {
  const languages = vi.spyOn(navigator, 'languages', 'get').mockReturnValue(['de']);
  onTestFinished(() => languages.mockRestore());
  await startLanguage();
  const venue = counter();
  const { server, show, open } = venue;
  answer(server, sales, addCounterSale(venue), 201);
  const { user } = open(`/box-office?show=${show.id}`);
  await user.type(await screen.findByLabelText(/^Anzahl.*Stalls/), '1');
  await user.click(await screen.findByRole('button', { name: /Tickets? für .* verkaufen/ }));
  await screen.findByRole('heading', { name: `${show.title} (Floor, Reihe A, Platz 1)` });
});

test('an editor has no box office', async () => {
  venueFor('editor').open('/box-office');
  await screen.findByRole('heading', { name: 'Your role does not allow this' });
  expect(screen.queryByRole('link', { name: 'Box office' })).toBeNull();
});
