// The organiser's overview, and the short pages of a show.
import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import type { Role, Schemas } from '@/lib/schema';
import { localDay } from '@/lib/zones';
import { newId } from '@/testing/fakeServer';
import { bodiesOf, venueFor } from '@/testing/office';
import { answer, occasion } from '@/testing/shows';

type SellerDate = Schemas['SellerDate'];

const region = (name: string) => screen.findByRole('region', { name });
const link = (name: string) => screen.findByRole('link', { name });
const sales = {
  sold: 30,
  held: 2,
  available: 8,
  checkedIn: 12,
  orders: 15,
  waiting: 0,
  takings: 600,
  refunded: 0,
};
const today = `${localDay(new Date(), occasion.timeZone)}T19:30`;

const dateOf = (title: string, startsAt: string, over: Partial<SellerDate> = {}): SellerDate => ({
  status: 'on_sale',
  show: { ...occasion, id: newId(), title, startsAt },
  sales,
  ...over,
});

function openOverview(role: Role, dates: SellerDate[], queues: SellerDate[] = []) {
  const venue = venueFor(role);
  venue.server.routes.set('GET /api/seller/dates', ({ query }) => ({
    status: 200,
    body: query.has('waitingRoom') ? queues : dates,
  }));
  answer(venue.server, 'GET /api/seller/orders', [{}]);
  answer(venue.server, 'GET /api/box-office/owed', []);
  answer(venue.server, 'GET /api/seller/daily-sales', [
    { date: '2047-06-13', tickets: 3, takings: 60 },
    { date: '2047-06-14', tickets: 1, takings: 20 },
  ]);
  return { ...venue, ...venue.open('/office') };
}

test('tonight’s sales, a running festival, the chart and the queue need no click', async () => {
  const later = dateOf('Premiere', '2047-09-05T19:30', { queue: { waiting: 1200, shopping: 50 } });
  const cancelled = dateOf('Rained off', today, { status: 'cancelled' });
  openOverview(
    'owner',
    [dateOf('Festival', '2020-01-01T12:00'), dateOf('Gala', today), cancelled, later],
    [later],
  );
  const [festival, gala, ...others] = within(await region('Today')).getAllByRole('listitem');
  expect(festival).toHaveTextContent(/^Festival/);
  expect(gala).toHaveTextContent(
    /^Gala.*Sold30 of 4075%Checked in12Takings\$600\.00OrdersBox officeCheck-inGuest list$/,
  );
  expect(others).toEqual([]);
  expect(await region('Waiting rooms')).toHaveTextContent(/Premiere.*1,20050$/);
  await screen.findByRole('img', {
    name: 'Today: 1 ticket for $20.00. In the last 2 days: 4 tickets for $80.00.',
  });
});

test('a dispute, a stopped sale and the drafts of a production each need attention once', async () => {
  const draft = { status: 'draft', productionId: newId() } as const;
  openOverview('manager', [
    dateOf('Hamlet', today, draft),
    dateOf('Hamlet', today, draft),
    dateOf('Gala', today, { status: 'stopped' }),
  ]);
  const list = (await link('A buyer’s bank disputes a payment.')).closest('ul');
  expect(
    [...(list?.children ?? [])].map(({ textContent }) =>
      textContent.replace(/[\u2068\u2069]/g, ''),
    ),
  ).toEqual([
    'A buyer’s bank disputes a payment.',
    'The sale of a date of Gala is stopped.',
    'Several dates of Hamlet are not published yet.',
  ]);
});

test('a date whose counts cannot be read does not look unsold', async () => {
  openOverview('editor', [dateOf('Gala', '2047-09-05T19:30', { sales: undefined })]);
  expect(await region('Coming dates')).toHaveTextContent(/On saleNot available at the moment$/);
});

test('door staff go straight to the scanner', async () => {
  openOverview('door', []);
  await screen.findByRole('heading', { name: 'Check-in' });
});

test('each page of a show saves only its own fields, and keeps what was typed while another is open', async () => {
  const { server, show, open } = venueFor('editor');
  answer(server, `PUT /api/shows/${show.id}`, show);
  const { user } = open(`/shows/${show.id}/manage?tab=details`);
  await user.type(await screen.findByLabelText('Title'), ' night');
  await user.click(await link('Sale rules'));
  expect(screen.getByLabelText('Title')).not.toBeVisible();
  await user.type(screen.getByLabelText('Limit per buyer'), '4{Enter}');
  await screen.findByText('Saved.');
  expect(bodiesOf(server, 'PUT')).toEqual([{ limitPerBuyer: '4' }]);
  await user.click(await link('Details'));
  expect(screen.getByLabelText('Title')).toHaveValue('Gala night');
});

test('a further price shares the seats unless the seller asks for more places', async () => {
  const { server, show, open } = venueFor('editor');
  answer(server, `PUT /api/shows/${show.id}`, show);
  const { user } = open(`/shows/${show.id}/manage?tab=prices`);
  await user.click(await screen.findByRole('button', { name: 'Add a category' }));
  const child = within(screen.getByRole('group', { name: 'Category 3' }));
  await user.type(child.getByLabelText('Name'), 'Child');
  await user.type(child.getByLabelText('Price'), '8{Enter}');
  await screen.findByText('Saved.');
  expect(bodiesOf(server, 'PUT')).toMatchObject([
    { categories: [{}, {}, { name: 'Child', capacity: null, sharesWith: 'Stalls' }] },
  ]);
});

test('the bars of a show’s sales are at least a minute wide', async () => {
  const { server, show, open } = venueFor('owner');
  const counts = { sold: 3, held: 0, available: 1, checkedIn: 0, waiting: 0, takings: 60 };
  const timeline = ['00:40', '00:50', '01:00'].map((time) => ({
    from: `2047-06-01T12:${time}.000Z`,
    tickets: 1,
    takings: 20,
  }));
  const sales = { ...counts, categories: [], intervalMs: 10_000, timeline };
  answer(server, `GET /api/shows/${show.id}/sales`, sales);
  open(`/shows/${show.id}/manage`);
  await screen.findByRole('img', { name: 'Tickets sold per minute. Peak: 2.' });
});
