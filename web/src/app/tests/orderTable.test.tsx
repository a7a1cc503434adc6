// The table of orders, and the way from the overview to a refund.
import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import type { Role, Schemas } from '@/lib/schema';
import { addCounterSale, bodiesOf, refuseNext, seatId, venueFor } from '@/testing/office';
import { foundOf, serveOrder } from '@/testing/orders';
import { answer } from '@/testing/shows';

const button = (name: string | RegExp) => screen.findByRole('button', { name });
const rows = async () =>
  within(await screen.findByRole('table', { name: 'Orders' }))
    .getAllByRole('rowheader')
    .map((cell) => within(cell).getByRole('link').textContent);

function withTwoOrders(role: Role = 'owner') {
  const venue = venueFor(role);
  const items = [0, 1].map((seat) => ({
    ticketId: seatId(seat),
    title: 'Gala',
    price: 11,
    status: 'valid' as const,
  }));
  const kim = addCounterSale(venue, {
    orderNumber: '11111-11111',
    contact: { name: 'Kim' },
    items,
  });
  const lee = addCounterSale(venue, { orderNumber: '22222-22222', contact: { name: 'Lee' } });
  const found = [foundOf(kim), foundOf(lee, { standing: 'refunded' })];
  serveOrder(venue.server, kim, { sellerId: venue.theatre.id });
  answer(venue.server, 'GET /api/seller/orders', found);
  answer(venue.server, 'POST /api/seller/orders/search', found);
  const lastQuery = () =>
    Object.fromEntries(venue.server.requests('GET /api/seller/orders').at(-1)?.query ?? []);
  return { ...venue, kim, found, lastQuery };
}

test('a row names its season, and counts the valid tickets once some have gone back', async () => {
  const { open, server, kim } = withTwoOrders();
  const place = { section: null, row: null, seat: null, price: 11 };
  const having = (orderId: string, ...states: Schemas['OrderedPlace']['status'][]) =>
    foundOf(kim, {
      orderId,
      tickets: states.map((status, at) => ({ ...place, id: seatId(at), status })),
    });
  answer(server, 'GET /api/seller/orders', [
    { ...having('whole', 'valid', 'valid'), seasonName: 'Autumn' },
    having('half', 'valid', 'relisted'),
    having('returned', 'relisted'),
    { ...having('unpaid', 'unpaid'), orderStatus: 'created' },
  ]);
  open('/office/orders');
  const table = within(await screen.findByRole('table', { name: 'Orders' }));
  const cells = table
    .getAllByRole('row')
    .slice(1)
    .map((row) =>
      within(row)
        .getAllByRole('cell')
        .map(({ textContent }) => textContent),
    );
  expect(cells.map(([, , tickets]) => tickets)).toEqual(['2', '1 of 2 valid', '0 of 1 valid', '1']);
  expect(cells.map(([, show]) => show?.includes('Season: \u2068Autumn'))).toEqual([
    true,
    false,
    false,
    false,
  ]);
});

test('filters are in the address, and go to the server', async () => {
  const { open, show, lastQuery } = withTwoOrders();
  const { user } = open(`/office/orders?show=${show.id}`);
  expect(await rows()).toEqual(['11111-11111', '22222-22222']);
  await user.selectOptions(screen.getByLabelText('Status'), 'Refunded');
  await user.selectOptions(screen.getByLabelText('Bought'), 'Box office');
  expect(window.location.search).toBe(`?show=${show.id}&standing=refunded&channel=box_office`);
  await expect
    .poll(lastQuery)
    .toEqual({ showId: show.id, standing: 'refunded', channel: 'box_office', limit: '25' });
});

test('a refused day is explained at its field', async () => {
  const { open, server } = withTwoOrders();
  refuseNext(server, 'GET /api/seller/orders', {
    code: 'invalid_parameter',
    field: 'to',
    message: 'Too early',
  });
  open('/office/orders?from=2047-06-02&to=2047-06-01');
  await screen.findByText('Too early');
  expect(screen.getByLabelText('Last day')).toHaveAccessibleDescription('Too early');
});

test('a name stays out of the address, is filtered too, and is still there after a look at the order', async () => {
  const { open } = withTwoOrders();
  const { user } = open('/office/orders');
  await user.type(await screen.findByLabelText('Name, e-mail address or number'), 'kim{Enter}');
  await screen.findByText('2 orders were found.');
  await user.selectOptions(screen.getByLabelText('Status'), 'Paid');
  expect([await rows(), window.location.search]).toEqual([['11111-11111'], '?standing=paid']);
  await user.click(screen.getByRole('link', { name: '11111-11111' }));
  await screen.findByRole('heading', { name: 'Order 11111-11111' });
  window.history.back();
  expect(await screen.findByLabelText('Name, e-mail address or number')).toHaveValue('kim');
});

test('from the overview, one ticket is found and refunded in three clicks', async () => {
  const { open, server, kim, found } = withTwoOrders();
  answer(server, 'POST /api/seller/orders/search', found.slice(0, 1));
  answer(server, `POST /api/orders/${kim.orderId}/refunds`, { status: 'succeeded' }, 201);
  const { user } = open('/office');
  await user.type(await screen.findByRole('searchbox'), 'kim{Enter}');
  await user.click(await button(/^Refund this ticket….*000\s101$/));
  const dialog = within(screen.getByRole('dialog', { name: 'Refund this ticket' }));
  expect(dialog.getByRole('button', { name: 'Do not refund' })).toHaveFocus();
  await user.click(dialog.getByRole('button', { name: 'Refund $11.00' }));
  await expect.poll(() => screen.queryByRole('dialog')).toBeNull();
  expect(bodiesOf(server, `POST /api/orders/${kim.orderId}/refunds`)).toEqual([
    { relist: true, ticketIds: [seatId(1)] },
  ]);
});

test('several results of the overview’s search are shown in the table', async () => {
  const { open, server } = withTwoOrders();
  await open('/office').user.type(await screen.findByRole('searchbox'), 'e{Enter}');
  await screen.findByText('2 orders were found.');
  expect(server.requests('POST /api/seller/orders/search')).toHaveLength(1);
});

test('an editor sees who holds a ticket and who is in, but cannot refund', async () => {
  const { open, server, kim, theatre } = withTwoOrders('editor');
  const holders = [
    { ticketId: seatId(0), transferred: false, admittedAt: '2047-06-14T14:00:00.000Z' },
    { ticketId: seatId(1), transferred: true, email: 'lee@example.com' },
  ];
  open(serveOrder(server, kim, { sellerId: theatre.id, holders }));
  expect(await screen.findByRole('table', { name: 'Tickets' })).toHaveTextContent(
    /Checked in.*Given to .lee@example.com/,
  );
  expect(screen.queryByRole('button', { name: /Refund|Void/ })).toBeNull();
});

test('during an upgrade the table says so, and the search works', async () => {
  const { open, server } = withTwoOrders();
  answer(
    server,
    'GET /api/seller/orders',
    { errors: [{ code: 'awaits_upgrade', message: '' }] },
    503,
  );
  const { user } = open('/office/orders');
  await screen.findByText('This is available once every node of the shop runs the new release.');
  await user.type(screen.getByRole('searchbox'), 'kim{Enter}');
  expect(await rows()).toHaveLength(2);
});

test('a mail that was skipped on purpose is not called undelivered', async () => {
  const { open, server, kim, theatre } = withTwoOrders();
  const path = serveOrder(server, kim, { sellerId: theatre.id });
  const mail = ['obsolete', 'rejected'].map((outcome) => ({
    id: outcome,
    kind: 'confirmation',
    queuedAt: kim.createdAt,
    outcome,
  }));
  answer(server, `GET /api/orders/${kim.orderId}/mail`, { mail });
  open(path);
  await screen.findByText(/Tickets · Not needed$/);
  expect(screen.getAllByText(/Not delivered/)).toHaveLength(1);
});
